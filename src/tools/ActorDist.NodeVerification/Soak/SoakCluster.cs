using System.Diagnostics;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Machines;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Soak;

/// <summary>The cluster shared by all rounds of a soak. Nodes keep their disks, and restart if a round needs different settings.</summary>
internal sealed class SoakCluster(SoakOptions options, IProgress<string> progress) : IAsyncDisposable
{
    /// <summary>Runs anti-entropy often enough for replicas to converge within a round.</summary>
    private const string Exchange = "actordist.quorum.exchange-every=2s";

    /// <summary>
    /// A longer heartbeat pause than the lab profile's. On a busy machine, starting a node can stall the others for a second and get them
    /// downed.
    /// </summary>
    private const string HeartbeatPause = "akka.cluster.failure-detector.acceptable-heartbeat-pause=3s";

    private const string BuildTime = "200ms";

    /// <summary>Generous, because five nodes can take minutes to start on a busy machine, and a stuck cluster stays stuck.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(300);
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-soak-").FullName);
    private bool? _nobodyLeaves;
    private NamespaceLinks? _namespaces;
    private ILinks? _switches;

    /// <summary>Where the nodes' logs and data are.</summary>
    public string Folder => _home.Folder;

    /// <summary>The nodes.</summary>
    public ClusterHome Home => _home;

    /// <summary>The link fault injector.</summary>
    public ILinks Links => (ILinks?)_namespaces ?? (_switches ??= new FaultSwitchLinks(() => _home.Nodes));

    /// <summary>The world that the nodes run in.</summary>
    public string World => options.World;

    /// <summary>The setting overrides of every node.</summary>
    public IReadOnlyList<string> Settings => _home.Spec.Settings;

    /// <summary>Starts the cluster, or restarts it if the downing mode has changed.</summary>
    /// <param name="nobodyLeaves">Disables downing and self-shutdown.</param>
    /// <param name="cancellation">Cancels the start.</param>
    /// <exception cref="ClusterException">It did not start.</exception>
    public async Task UseAsync(bool nobodyLeaves, CancellationToken cancellation)
    {
        if (_nobodyLeaves == nobodyLeaves)
            return;
        string[] settings = [Exchange, HeartbeatPause, "actordist.faults.enabled=on", .. options.Settings];
        var spec = nobodyLeaves
            ? ExperimentCluster.WhereNobodyLeaves(options.Nodes, settings)
            : ClusterSpec.Of(options.Nodes, "lab", freePorts: true, settings);
        spec = spec.WithTls() with { Profile = options.Profile };
        await EndAsync();
        await new ClusterControl(_home).StartAllAsync(
            _nobodyLeaves is null ? await PlaceAsync(spec, cancellation) : _home.Spec with { Settings = spec.Settings }, progress, cancellation);
        _nobodyLeaves = nobodyLeaves;
    }

    /// <summary>Heals all links, resumes or restarts all nodes, and waits until every node is Up and a replica.</summary>
    /// <returns>A description of the traffic lost on the healed links, if any.</returns>
    /// <exception cref="ClusterException">The cluster did not recover in time.</exception>
    public async Task<string?> MendAsync(CancellationToken cancellation)
    {
        foreach (var paused in _home.Nodes.Where(node => node.State == NodeState.Paused))
            await paused.ResumeAsync(cancellation);
        string? lost = null;
        for (var clock = Stopwatch.StartNew(); ;)
        {
            try
            {
                // A node that was removed during a fault may only now notice and shut down.
                foreach (var ended in _home.Nodes.Where(node => node.State == NodeState.Ended).ToList())
                {
                    var others = _home.Running.Select(node => node.Spec).ToList();
                    ended.Start(_home.Spec, others.Count > 0 ? others : _home.Spec.Seeds());
                }

                lost = await Links.HealAsync(cancellation) ?? lost;
                await ClusterControl.WaitUntilUpAsync(_home.Nodes, progress, cancellation);
                await ReplicaSet.TakeAllInAsync(_home.Nodes, cancellation);
                return lost;
            }
            catch (ClusterException) when (clock.Elapsed < Patience)
            {
                await Task.Delay(Interval, cancellation);
            }
        }
    }

    /// <summary>Ends every process, and removes the networks that were made for them.</summary>
    public async ValueTask DisposeAsync()
    {
        await EndAsync();
        if (_namespaces is not null)
            await _namespaces.DisposeAsync();
    }

    /// <summary>Removes the nodes' logs and data.</summary>
    public void Delete() => Directory.Delete(_home.Folder, recursive: true);

    /// <summary>Adds the cloud to the spec, and network namespaces if requested.</summary>
    private async Task<ClusterSpec> PlaceAsync(ClusterSpec spec, CancellationToken cancellation)
    {
        var cloud = CloudSpec.Of(freePort: true, BuildTime);
        if (!string.Equals(options.World, Worlds.Namespaces, StringComparison.Ordinal))
            return spec with { Cloud = cloud };
        _namespaces = await NamespaceLinks.CreateAsync(spec.Nodes, cancellation);
        return spec with { Cloud = cloud with { Host = NamespaceLinks.LabHost }, Nodes = [.. spec.Nodes.Select(_namespaces.Inside)] };
    }

    /// <summary>Ends every process.</summary>
    private Task EndAsync() => new ClusterControl(_home).KillAllAsync();
}
