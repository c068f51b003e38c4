using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Storage;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Mutants;
using ActorDist.Node.Configuration;
using ActorDist.Node.Recovery;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.Simulation;
using ActorDist.SimulationHost.Checks;
using ActorDist.SimulationHost.Faults;
using ActorDist.Testbed.Processes;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorDist.SimulationHost;

/// <summary>The shipped node on a simulated machine, under a supervisor that restarts it as systemd would.</summary>
internal sealed class SimulatedNode
{
    /// <summary>The settings in which a simulated node differs from a real one.</summary>
    public static readonly string[] Differences =
    [
        // Meters are static, so each node would report the measurements of all.
        "actordist.telemetry.enabled=off",

        // Computing takes no virtual time, so the node's executor would run actors in one order. A busy node runs them in any order.
        "akka.actor.default-dispatcher.executor=default-executor",
        "akka.actor.internal-dispatcher.executor=default-executor",
        "akka.remote.default-remote-dispatcher.executor=default-executor",
    ];

    /// <summary>Exit codes.</summary>
    public const int Failed = 1, CannotStart = 2;

    private static readonly TimeSpan RestartInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private readonly NodeOptions _options;
    private readonly Mutant _mutant;
    private readonly int? _tinyLimit;
    private readonly bool _hasRequests;
    private readonly int _replicas;
    private readonly Action<int> _exited;
    private readonly Action _starting;
    private readonly Action<bool> _stopping;
    private string _data = "data";
    private CancellationTokenSource? _terminate;
    private IServiceProvider? _services;

    public SimulatedNode(NodeSpec spec, ClusterSpec cluster, ClusterPlan plan, NodeMonitor monitor, MachineLog log)
    {
        (Spec, _tinyLimit, _replicas) = (spec, plan.TinyLimit, plan.Replicas);
        IsInService = !IsSpare;
        _exited = code => monitor.Exited(this, code, log.LastLineOf(Name));
        _starting = () => monitor.Failover.NoteStart(this);
        _stopping = isDowned => monitor.Failover.NoteStop(this, isDowned);
        _hasRequests = plan.SendsRequests;
        Client = new NodeClient(spec.Http);
        Machine = new Machine(spec.Name) { Crashed = exception => monitor.Crashed(this, exception) };
        // In a real process, this mutant filters system calls. In the simulation, the disk ignores syncs instead.
        Machine.Disk.IgnoresSyncs = plan.Mutant is "syncs-ignored";
        _mutant = Mutant.All.FirstOrDefault(each => !Machine.Disk.IgnoresSyncs && string.Equals(each.Name, plan.Mutant, StringComparison.Ordinal))
            ?? new Mutant("none");
        _options = new NodeOptions
        {
            Name = spec.Name,
            Host = spec.Host,
            Port = spec.Port,
            Http = spec.HttpPort,
            Http2 = spec.Http2Port,
            Pbm = spec.PbmPort,
            Replicas = plan.GrowsFromOne ? 1 : plan.Replicas,
            Seeds = [.. cluster.Seeds().Select(seed => seed.Address)],
            Profile = plan.Profile,
            Overrides =
            [
                .. Differences, $"actordist.autoscale.cloud.url=\"{cluster.Cloud!.Http}\"",
                .. plan.ShortRetention ? LeakCheck.Settings : [], .. plan.Settings, .. _mutant.Settings,
            ],
        };
    }

    public NodeSpec Spec { get; }

    public string Name => Spec.Name;

    public NodeClient Client { get; }

    public Machine Machine { get; }

    /// <summary>Null unless the node is serving.</summary>
    public IServiceProvider? Services => Machine.IsRunning ? _services : null;

    /// <summary>The number of faults that keep the supervisor from restarting it.</summary>
    public int HeldDown { get; set; }

    /// <summary>Intercepts the latest process's scaling requests to time faults. Null if the plan sends none.</summary>
    public RequestTrap? Trap { get; private set; }

    public bool IsSpare => Spec.Number > _replicas;

    /// <summary>Whether the operator wants it to run.</summary>
    public bool IsInService { get; set; }

    /// <summary>Whether its latest process was asked to exit.</summary>
    public bool IsTerminating => _terminate is { IsCancellationRequested: true };

    public bool IsDamaged { get; set; }

    public bool AwaitsRestore { get; set; }

    public int Starts { get; private set; }

    /// <summary>Also counts the restarts within a process.</summary>
    public int Runs { get; private set; }

    /// <summary>How often it has refused to start.</summary>
    public int Refusals { get; private set; }

    public string DataFolder => Path.Combine(Machine.Disk.Root, _data);

    /// <summary>The node's storage, which exposes only committed writes. Null unless the node is serving.</summary>
    public INodeStorage? Storage => Machine.IsRunning ? _services?.GetRequiredService<INodeStorage>() : null;

    /// <summary>Runs until the simulation ends.</summary>
    public async Task SuperviseAsync()
    {
        for (; ; await Task.Delay(RestartInterval, CancellationToken.None))
            StartIfDue();
    }

    public void StartIfDue()
    {
        if (Machine.IsRunning || HeldDown > 0 || !IsInService)
            return;
        Console.WriteLine($"starting {Name}");
        (_terminate, _services, Starts) = (new CancellationTokenSource(), null, Starts + 1);
        var options = AwaitsRestore
            ? _options with { Replicas = _replicas, Overrides = [.. _options.Overrides, "actordist.registers.await-restore=on"] }
            : _options;
        Machine.Start(async () =>
        {
            // As after `actordist init`, only the first start has a permit.
            var permit = $"{Machine.Disk.Root}/bootstrap-permit";
            if (Starts == 1 && !IsSpare)
                DurableFile.Replace(permit, []);
            options = options with { Data = DataFolder, Overrides = [$"actordist.node.bootstrap-permit=\"{permit}\"", .. options.Overrides] };
            var code = await Node.Hosting.NodeProcess.RunAsync(options, Configure, _terminate.Token);
            Refusals += code == CannotStart ? 1 : 0;
            _exited(code);
        });
    }

    public void LoseDisk()
    {
        Machine.LosePower();
        Machine.Disk.Wipe();
        IsDamaged = false;
    }

    /// <summary>Runs <c>actordist recover</c> on the stopped node, which then uses the new directory. Returns whether that succeeded.</summary>
    public async Task<bool> RecoverAsync()
    {
        const string Recovered = "recovered";
        _services = null;
        Machine.Start(async () =>
        {
            await ForcedRecovery.RunAsync(
                _options with { Data = DataFolder }, Path.Combine(Machine.Disk.Root, Recovered), Console.Out, CancellationToken.None);
            _data = Recovered;
        });
        return await MachineFaults.UntilAsync(() => !Machine.IsRunning) && _data is Recovered;
    }

    /// <summary>Asks the node to leave and exit, as SIGTERM does.</summary>
    public void Terminate() => Machine.Signal(_terminate!.Cancel);

    /// <summary>Calls a service inside the node's process.</summary>
    /// <exception cref="ClusterException">The node is not serving, stopped during the call, or took too long.</exception>
    public async Task<TResult> CallAsync<TService, TResult>(Func<TService, Task<TResult>> call)
        where TService : notnull
    {
        var services = _services;
        Task<TResult>? task = null;
        Machine.Signal(() => task = IsServing() ? call(services!.GetRequiredService<TService>()) : null);
        // Poll instead of awaiting the task, which would move the caller into the node's process.
        await Polling.UntilAsync(_ => Task.FromResult(!IsServing() || task is { IsCompleted: true }), CallTimeout, Interval, CancellationToken.None);
        return IsServing() && task is { IsCompleted: true } ? await task : throw new ClusterException($"{Name} did not answer");

        bool IsServing() => Machine.IsRunning && services is not null && services == _services;
    }

    private static bool IsDowned(IServiceProvider services) =>
        CoordinatedShutdown.Get(services.GetRequiredService<ActorSystem>()).ShutdownReason is CoordinatedShutdown.ClusterDowningReason;

    private void Configure(IServiceCollection services)
    {
        Runs++;
        _starting();
        _mutant.Replace(services);
        if (_hasRequests)
            services.Replace<IConsensus>((own, _) => Trap = new RequestTrap(own));
        if (_tinyLimit is { } limit)
            TinyLimits.Apply(services, limit);
        services.Replace<IHostApplicationLifetime>((lifetime, provider) =>
        {
            lifetime.ApplicationStarted.Register(() => _services = provider);
            lifetime.ApplicationStopping.Register(() => _services = null);
            lifetime.ApplicationStopping.Register(
                () => _stopping(lifetime.ApplicationStarted.IsCancellationRequested && IsDowned(provider)));
            return lifetime;
        });
    }
}
