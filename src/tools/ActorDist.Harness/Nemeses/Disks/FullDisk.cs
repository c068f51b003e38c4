using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Nemeses.Disks;

/// <summary>
/// Fills a running node's disk. The node must stop storing writes, report the condition, keep its acknowledged data, and recover when space
/// is freed.
/// </summary>
internal sealed class FullDisk(string name) : Fault(name, $"{name} restarted on a small disk, which was then filled")
{
    private const string Said = "is full: ";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private DiskImage? _disk;
    private bool _isSaid;

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        await node.KillAsync(cancellation);
        _disk = DiskImage.Small(node);
        await _disk.MakeAsync(cancellation);
        await cluster.StartAsync(On, cancellation, _disk.Through);
        return $"the disk of {On} has no free space left: {_disk.Fill()}";
    }

    /// <inheritdoc/>
    public override async Task<string?> KeepUpAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        if (node.State == NodeState.Ended)
            throw new UnsafeNodeException($"{On} exited when its disk was full");
        if (_isSaid || (await node.Client.ReasonsAsync(cancellation)).FirstOrDefault(reason => reason.Contains(Said, StringComparison.Ordinal)) is not { } reason)
            return null;
        _isSaid = true;
        return $"{On} says: {reason}";
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var node = cluster.Node(On);
        string? seen = null;
        if (node.State != NodeState.Ended && _disk is not null)
        {
            _disk.MakeRoom();
            if (!await Polling.UntilAsync(async token => await node.Client.IsReadyAsync(token), ClusterControl.StartTimeout, Interval, cancellation))
                throw new UnsafeNodeException($"{On} did not recover after disk space was freed");
            seen = $"{On} recovered after disk space was freed";
        }

        if (node.State != NodeState.Ended)
            await node.KillAsync(cancellation);
        if (_disk is not null)
            await _disk.GiveBackAsync(cancellation);
        await cluster.StartAsync(On, cancellation);
        return seen;
    }
}
