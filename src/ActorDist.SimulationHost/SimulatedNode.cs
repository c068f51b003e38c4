using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.Mutants;
using ActorDist.Node.Configuration;
using ActorDist.Simulation;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>The shipped node on a simulated machine, under a supervisor that restarts it as systemd would.</summary>
internal sealed class SimulatedNode
{
    private static readonly TimeSpan RestartInterval = TimeSpan.FromSeconds(2);

    private readonly NodeOptions _options;
    private readonly Mutant _mutant;
    private CancellationTokenSource? _terminate;

    public SimulatedNode(NodeSpec spec, ClusterSpec cluster, ClusterPlan plan)
    {
        Spec = spec;
        Client = new NodeClient(spec.Http);
        Machine = new Machine(spec.Name) { Crashed = OnCrash };
        // On real processes this mutant filters system calls. Here the disk plays its part.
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
            Replicas = plan.GrowsFromOne ? 1 : plan.Nodes,
            Seeds = [.. cluster.Seeds().Select(seed => seed.Address)],
            Profile = plan.Profile,
            // Meters are static, so each node would report the measurements of all.
            Overrides = ["actordist.telemetry.enabled=off", $"actordist.autoscale.cloud.url=\"{cluster.Cloud!.Http}\"", .. plan.Settings, .. _mutant.Settings],
        };
    }

    public NodeSpec Spec { get; }

    public string Name => Spec.Name;

    public NodeClient Client { get; }

    public Machine Machine { get; }

    /// <summary>The number of faults that keep the supervisor from restarting it.</summary>
    public int HeldDown { get; set; }

    /// <summary>The first unhandled exception of any of its processes.</summary>
    public Exception? Crash { get; private set; }

    /// <summary>Runs until the simulation ends.</summary>
    public async Task SuperviseAsync()
    {
        for (; ; await Task.Delay(RestartInterval, CancellationToken.None))
        {
            if (Machine.IsRunning || HeldDown > 0)
                continue;
            Console.WriteLine($"starting {Name}");
            _terminate = new CancellationTokenSource();
            Machine.Start(() => Node.Hosting.NodeProcess.RunAsync(_options with { Data = Machine.Disk.Root }, _mutant.Replace, _terminate.Token));
        }
    }

    /// <summary>Asks the node to leave and exit, as SIGTERM does.</summary>
    public void Terminate() => Machine.Signal(_terminate!.Cancel);

    private void OnCrash(Exception exception)
    {
        Console.WriteLine($"Unhandled exception. {exception}");
        Crash ??= exception;
    }
}
