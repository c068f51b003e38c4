using ActorDist.Harness.Processes;

namespace ActorDist.Harness.Nemeses.Disks;

/// <summary>
/// Cuts the power of several nodes at once. Unlike SIGKILL, this discards unsynced data. The nodes run on disk images during the fault,
/// lose power when it ends, and restart from the surviving data.
/// </summary>
internal sealed class PowerLoss(params string[] names)
    : Fault($"power of {Names.Of(names)}", $"{Names.Of(names)} lost power and all unsynced data")
{
    private readonly List<(NodeProcess Node, DiskImage Disk)> _disks = [];

    /// <inheritdoc/>
    public override async Task<string?> BeginAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        var nodes = names.Select(cluster.Node).ToList();
        await Task.WhenAll(nodes.Select(node => node.KillAsync(cancellation)));
        foreach (var node in nodes)
        {
            var disk = DiskImage.Journaled(node);
            _disks.Add((node, disk));
            await disk.MakeAsync(cancellation);
        }

        foreach (var (node, disk) in _disks)
            cluster.Launch(node.Name, disk.Through);
        await ClusterControl.WaitUntilUpAsync(nodes, new Progress<string>(), cancellation);
        return null;
    }

    /// <inheritdoc/>
    public override async Task<string?> EndAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        // A node that has already exited, for example after a partition, counts as losing power after its last write.
        var running = _disks.Where(each => each.Node.State != NodeState.Ended).ToList();
        await Task.WhenAll(running.Select(each => each.Node.PauseAsync(cancellation)));
        foreach (var (_, disk) in running)
            disk.LosePower();
        await Task.WhenAll(running.Select(each => each.Node.KillAsync(cancellation)));
        foreach (var (_, disk) in _disks)
            await disk.GiveBackAsync(cancellation);

        foreach (var name in names.Where(name => cluster.Node(name).State == NodeState.Ended))
            cluster.Launch(name);
        await ClusterControl.WaitUntilUpAsync([.. names.Select(cluster.Node)], new Progress<string>(), cancellation);
        return running.Count == 0
            ? $"{Names.Of(names)} had already exited"
            : $"the unsynced data of {Names.Of(running.Select(each => each.Node.Name))} is gone";
    }
}
