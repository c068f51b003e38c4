using System.Diagnostics;
using System.Reflection;
using System.Runtime.ExceptionServices;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Management.Problems;
using ActorDist.Simulation;
using ActorDist.Simulation.Running;
using ActorDist.Testbed.Processes;
using Akka.Actor;
using Akka.Remote;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Testbed.Simulation;

/// <summary>A node on a simulated machine. The test can reach its services, and yet kills and pauses act as on a real process.</summary>
internal sealed class SimulatedNode : HostedNode
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    private readonly Dictionary<string, SimulatedLink> _links = new(StringComparer.Ordinal);
    private readonly Func<HostedNode, SimulatedProgram> _program;
    private readonly Machine _machine;
    private readonly string _files;
    private IHost? _host;
    private IHostApplicationLifetime? _lifetime;
    private IDisposable? _pause;
    private ExceptionDispatchInfo? _startFailure;
    private bool _isStarting;
    private int _starts;

    public SimulatedNode(TestedCluster cluster, string name, string folder, Func<HostedNode, SimulatedProgram> program, bool hasOwnStatics)
        : base(cluster, name, folder, new TestedNames(), configure: (_, _) => { })
    {
        (_program, _files) = (program, folder);
        _machine = new Machine(name) { HasOwnStatics = hasOwnStatics, Crashed = OnCrashed, Ended = OnEnded };
        ActorSystems.Watched.Add(_machine);
        Computer = new SimulatedMachine(_machine);
        DiagnosticListener.AllListeners.Subscribe(new HostObserver(OnHostBuilt));
    }

    public SimulatedMachine Computer { get; }

    /// <summary>Turns the next kill into a power loss.</summary>
    public bool LosesPower { get; set; }

    private protected override IServiceProvider CurrentServices => _host?.Services ?? throw Missing("host");

    private protected override ActorSystem CurrentSystem => FindSystem() ?? throw Missing("actor system");

    /// <summary>Some programs keep running after their actor system has shut down. They need a restart too.</summary>
    public override bool IsThere => _machine.IsRunning && FindSystem() is not { WhenTerminated.IsCompleted: true };

    internal override IEnumerable<LineSeen> Seen => _links.Values.Select(link => link.Seen);

    internal override bool IsPaused => _pause is not null;

    public static SimulatedNode OfServices(
        TestedCluster cluster, string name, string folder, Action<IServiceCollection, HostedNode> configure, bool hasOwnStatics)
    {
        var tests = Assembly.GetEntryAssembly()!;
        return new(cluster, name, folder, node => new(() => RunHostAsync(node)) { Assembly = tests, UsesTestContent = true }, hasOwnStatics);

        async Task RunHostAsync(HostedNode node)
        {
            var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { ApplicationName = name });
            configure(builder.Services, node);
            var host = builder.Build();
            // A system that was registered without Akka.Hosting neither starts with the host nor stops it.
            var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
            _ = host.Services.GetService<ActorSystem>()?.WhenTerminated.ContinueWith(_ => lifetime.StopApplication(), TaskScheduler.Default);
            await host.RunAsync();
        }
    }

    internal override async Task StartAsync(CancellationToken cancellation)
    {
        // Give each restart a new path to the same folder. Native libraries such as RocksDB remember by path which folders the killed
        // process had locked.
        if (++_starts > 1)
            Folder = Directory.CreateSymbolicLink($"{_files}.{_starts}", _files).FullName;
        await ApplyAsync(Cluster.LinksOf(Name));
        _machine.Disk.Mount(Folder, _files);
        var program = _program(this);
        (_isStarting, _startFailure) = (true, null);
        Computer.Start(program, () => RunAsync(program));
        try
        {
            if (!await Polling.UntilAsync(() => !_machine.IsRunning || HasStarted(), Timeout, cancellation))
                throw new InvalidOperationException($"{Name} did not start within {Timeout.TotalMinutes} simulated minutes.");
        }
        finally
        {
            _isStarting = false;
        }

        _startFailure?.Throw();
        if (!IsThere)
            throw new InvalidOperationException($"{Name} exited while it was starting. {_machine.LastError ?? "See the log."}");

        bool HasStarted()
        {
            // Publish the address before start-up ends. The cluster then starts the next node, which this node's start-up may be waiting
            // for.
            var address = ((FindSystem() as ExtendedActorSystem)?.Provider as IRemoteActorRefProvider)?.DefaultAddress;
            Address = address?.ToString() ?? Address;
            return _lifetime?.ApplicationStarted.IsCancellationRequested ?? address is not null;
        }
    }

    internal override async Task StopAsync(CancellationToken cancellation)
    {
        Timeline.Add(Name, "stops gracefully");
        var (lifetime, system) = (_lifetime, FindSystem());
        _machine.Signal(lifetime is null ? () => _ = ShutDownAsync(system) : lifetime.StopApplication);
        if (!await Polling.UntilAsync(() => lifetime is null ? !IsThere : !_machine.IsRunning, Timeout, cancellation))
            throw new TimeoutException($"{Name} did not stop within {Timeout.TotalMinutes} simulated minutes.");
    }

    internal override Task<MemberView?> MembersAsync() => Task.FromResult(_pause is null && FindSystem() is { } system ? MemberView.Of(system) : null);

    internal override Task<IReadOnlyList<string>?> ProblemsAsync()
    {
        if (IsPaused)
            return Task.FromResult<IReadOnlyList<string>?>(null);
        var isWatched = FindSystem() is { } found && found.HasExtension<ProblemWatch>();
        return isWatched ? base.ProblemsAsync() : Task.FromResult<IReadOnlyList<string>?>([]);
    }

    internal override Task KillAsync()
    {
        if (_machine.IsRunning && !IsThere && !Cluster.IsDisposed)
            Timeline.Add(Name, "is ended, because its actor system has shut down");
        if (LosesPower)
            Computer.LosePower();
        else if (IsThere && !Cluster.IsDisposed)
            Computer.Kill();
        else
            _machine.Kill();
        LosesPower = false;
        return Task.CompletedTask;
    }

    internal override Task PauseAsync()
    {
        if (IsThere)
            _pause ??= Computer.Pause();
        return Task.CompletedTask;
    }

    internal override Task ResumeAsync()
    {
        if (Interlocked.Exchange(ref _pause, null) is { } pause)
        {
            pause.Dispose();
            Cluster.Faults.Recovered();
        }

        return Task.CompletedTask;
    }

    internal override Task ApplyAsync(IReadOnlyList<LinkFault> links)
    {
        foreach (var (link, rule) in links.Where(each => string.Equals(each.Link.From, Name, StringComparison.Ordinal)))
        {
            _links.TryAdd(link.To, new SimulatedLink(_machine, ((SimulatedNode)Cluster[link.To])._machine));
            _links[link.To].Apply(rule);
        }

        return Task.CompletedTask;
    }

    private static Task ShutDownAsync(ActorSystem? system) => system is { WhenTerminated.IsCompleted: false }
        ? CoordinatedShutdown.Get(system).Run(CoordinatedShutdown.ClrExitReason.Instance)
        : Task.CompletedTask;

    private async Task RunAsync(SimulatedProgram program)
    {
        await program.Main();
        // Run coordinated shutdown here. Akka would do it in a ProcessExit handler, but the simulator does not raise that event.
        if (ActorSystems.On(_machine) is { } system && system.Settings.Config.GetBoolean("akka.coordinated-shutdown.run-by-clr-shutdown-hook"))
            await ShutDownAsync(system);
    }

    /// <summary>
    /// Falls back to the host's services only after start-up. Resolving earlier could create the system in the test's process.
    /// </summary>
    private ActorSystem? FindSystem() => ActorSystems.On(_machine)
        ?? (_lifetime is { ApplicationStarted.IsCancellationRequested: true, ApplicationStopped.IsCancellationRequested: false }
            ? _host!.Services.GetService<ActorSystem>()
            : null);

    private InvalidOperationException Missing(string part) => new(IsThere ? $"{Name} has no {part}." : $"{Name} is not running. Start it again first.");

    private void OnHostBuilt(IHost host)
    {
        if (Machine.Current == _machine && _host is null)
            (_host, _lifetime) = (host, host.Services.GetRequiredService<IHostApplicationLifetime>());
    }

    private void OnEnded()
    {
        (_host, _lifetime, _pause) = (null, null, null);
        Cluster.OnStopped(this);
    }

    private void OnCrashed(Exception exception)
    {
        if (!_isStarting)
            Simulator.Stop($"Unhandled exception on {Name}: {exception}");
        _startFailure = ExceptionDispatchInfo.Capture(exception);
    }
}
