using ActorDist.Cluster.Health;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Tests.Registers;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Health;

[FullTier]
public sealed class BlockedEngineSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_node_whose_engine_hangs_in_a_read_tests_its_disk_with_a_write()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var node = nodes["n1"];
        var engine = node.Part<ReplicaEngine>();
        var storage = (NodeStorage)node.Part<NodeDisk>().Storage;

        using var disk = new ManualResetEventSlim();
        var positionAtRead = new TaskCompletionSource<ulong>(TaskCreationOptions.RunContinuationsAsynchronously);
        var read = engine.CallAsync((_, _) =>
        {
            positionAtRead.SetResult(storage.Synced);
            disk.Wait(Cancel);
        });
        try
        {
            var before = await positionAtRead.Task;
            node.Part<ActorSystem>().ActorOf(DiskStallActor.Props(storage, engine, node.Part<EngineOptions>(), node.Part<NodeDirectory>()));
            await Eventually.HoldsAsync(() => storage.Synced > before, "the node has written to its disk", TimeSpan.FromSeconds(20));
        }
        finally
        {
            disk.Set();
            await read;
        }
    }
}
