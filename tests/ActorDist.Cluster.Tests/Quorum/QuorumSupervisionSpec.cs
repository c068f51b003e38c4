using System.Text;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Quorum;

public sealed class QuorumSupervisionSpec
{
    [Fact]
    public async Task A_failed_coordinator_restarts_without_losing_writes_and_a_failed_replica_stops_its_node()
    {
        var (cancel, limit) = (TestContext.Current.CancellationToken, TimeSpan.FromSeconds(20));
        await using var nodes = await RegisterNodes.StartWithQuorumAsync(2, QuorumNodes.Settings, cancel);
        var (n1, n2, key) = (nodes["n1"], nodes["n2"], QuorumNodes.NewKey());

        // If the new coordinator reused the first request's number, the replica would take "b" for a resend of "a".
        Assert.Equal(OutcomeKind.Done, (await n1.Quorum.PutAsync(key, "a"u8.ToArray())).Kind);
        await KillAsync(n1, "coordinator");
        Assert.Equal(OutcomeKind.Done, (await n1.Quorum.PutAsync(key, "b"u8.ToArray())).Kind);
        Assert.Equal(["a", "b"], await ValuesAsync(n2));
        Assert.False(n1.StartsAgain.IsCompleted);

        await KillAsync(n2, "replica");
        await n2.StartsAgain.WaitAsync(limit, cancel);
        Assert.Equal(OutcomeKind.Failed, (await n2.Quorum.PutAsync(key, "never"u8.ToArray())).Kind);

        // This write is on n1 and waits for n2 when its coordinator fails.
        var interrupted = n1.Quorum.PutAsync(key, "c"u8.ToArray());
        await Eventually.HoldsAsync(async () => (await ValuesAsync(n1)).Length == 3);
        await KillAsync(n1, "coordinator");
        Assert.Equal(OutcomeKind.Unknown, (await interrupted.WaitAsync(limit, cancel)).Kind);
        Assert.Equal(["a", "b", "c"], await ValuesAsync(n1));

        async Task KillAsync(RegisterNode node, string actor) =>
            (await node.Part<ActorSystem>().ActorSelection($"/user/{QuorumSupervisor.Name}/{actor}").ResolveOne(limit, cancel)).Tell(Kill.Instance);

        async Task<string[]> ValuesAsync(RegisterNode node) =>
        [
            .. (await node.Quorum.GetAsync(key, new QuorumOptions { R = QuorumSize.Parse("1") })).Siblings
                .Select(sibling => Encoding.UTF8.GetString(sibling.Content.Value.Span)).Order(StringComparer.Ordinal),
        ];
    }
}
