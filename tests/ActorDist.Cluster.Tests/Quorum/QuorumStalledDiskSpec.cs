using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Quorum;

public sealed class QuorumStalledDiskSpec
{
    private static readonly QuorumOptions Briefly = new() { Timeout = TimeSpan.FromSeconds(1) };

    [Fact]
    public async Task A_replica_acknowledges_nothing_before_its_fsync_and_queues_a_bounded_amount()
    {
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(2, QuorumNodes.Settings, TestContext.Current.CancellationToken);
        var (n1, n2, disk) = (nodes["n1"].Quorum, nodes["n2"].Quorum, nodes["n2"].Part<StallingStorage>());
        var (small, large, key) = (new byte[1], new byte[1024 * 1024], QuorumNodes.NewKey("big"));
        Assert.Equal(OutcomeKind.Done, (await n1.PutAsync(QuorumNodes.NewKey(), small)).Kind);

        disk.Stall();
        var waiting = n1.PutAsync(QuorumNodes.NewKey(), small);
        try
        {
            await Eventually.HoldsAsync(() => disk.IsWaiting);
            var flood = await Task.WhenAll(Enumerable.Range(0, (int)(ReplicaBacklog.MaxBytes / large.Length))
                .Select(_ => n2.PutAsync(key, large, context: null, Briefly)));

            Assert.False(waiting.IsCompleted, "The write was answered during n2's fsync");
            Assert.DoesNotContain(flood, outcome => outcome.Kind == OutcomeKind.Done);
            var rejected = await n2.PutAsync(key, small, context: null, Briefly);
            Assert.Equal(OutcomeKind.Failed, rejected.Kind);
            Assert.Equal(ReplicaBacklog.Rejection, rejected.Reason);
        }
        finally
        {
            disk.Resume();
        }

        Assert.Equal(OutcomeKind.Done, (await waiting).Kind);
        await Eventually.HoldsAsync(async () => (await n2.PutAsync(QuorumNodes.NewKey(), small)).Kind == OutcomeKind.Done);
    }
}
