using System.Diagnostics;
using ActorDist.Lab.Experiments;
using ActorDist.Lab.Nemeses.Machines;
using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Soak;

/// <summary>The cluster that lives through a whole soak: its nodes are restarted on their disks, with other settings where a round needs that.</summary>
/// <param name="options">How many nodes, and their settings.</param>
/// <param name="progress">Told what a start waits for.</param>
internal sealed class SoakCluster(SoakOptions options, IProgress<string> progress) : IAsyncDisposable
{
    /// <summary>Copies that were apart compare themselves often enough for a round to see them meet.</summary>
    private const string Exchange = "actordist.quorum.exchange-every=2s";

    /// <summary>The lab's profile is for a quiet machine; on a busy one a start alone holds others up for a second, and they would be removed for that.</summary>
    private const string HeartbeatPause = "akka.cluster.failure-detector.acceptable-heartbeat-pause=3s";

    private const string BuildTime = "200ms";

    /// <summary>Five nodes that start at once on a busy machine take minutes; a cluster that is stuck is so for ever.</summary>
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

    /// <summary>What breaks links.</summary>
    public ILinks Links => (ILinks?)_namespaces ?? (_switches ??= new FaultSwitchLinks(() => _home.Nodes));

    /// <summary>Where the nodes live.</summary>
    public string World => options.World;

    /// <summary>The settings of every node over the lab's profile.</summary>
    public IReadOnlyList<string> Settings => _home.Spec.Settings;

    /// <summary>Starts the cluster, or starts it again where it was started in the other mode.</summary>
    /// <param name="nobodyLeaves">Whether nobody is downed and nobody ends itself.</param>
    /// <param name="cancellation">Ends it.</param>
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

    /// <summary>Makes everything whole: every link, every node that was paused or has ended, by itself or not; waits until all see each other Up.</summary>
    /// <returns>What was lost on links that were broken until now; null where nothing was.</returns>
    /// <exception cref="ClusterException">That did not come about.</exception>
    public async Task<string?> MendAsync(CancellationToken cancellation)
    {
        foreach (var paused in _home.Nodes.Where(node => node.State == NodeState.Paused))
            await paused.ResumeAsync(cancellation);
        string? lost = null;
        for (var clock = Stopwatch.StartNew(); ;)
        {
            try
            {
                // One that was removed while it was away finds out and ends itself only now.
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

    /// <summary>Gives the cluster its cloud, and each node a network of its own where that is asked.</summary>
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
