using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Sessions;
using Xunit;

namespace ActorDist.Cluster.Tests.Recipes;

[FullTier]
public sealed class StalledSweeperSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Sessions_expire_while_a_reachable_member_makes_no_progress()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, machines: [.. RecipeMachines.All]);
        var recipes = nodes["n1"].Recipes;

        // A hung fsync blocks the engine's turn in the same way.
        using var disk = new ManualResetEventSlim();
        var stall = nodes["n3"].Part<ReplicaEngine>().CallAsync((_, _) => disk.Wait(Cancel));
        try
        {
            // With this many groups, n3 is almost certainly the sweeper of one.
            var groups = Enumerable.Range(1, 16).Select(number => $"stalled-{number}").ToList();
            var open = new RecipeCommand(RecipeOperation.Open) { Number = RecipeLimits.MinLease };
            foreach (var group in groups)
                Assert.True((await recipes.ExecuteAsync(SessionMachine.KindName, group, open)).IsOk);
            foreach (var group in groups)
                await Eventually.HoldsAsync(() => HasExpiredAsync(group));
        }
        finally
        {
            disk.Set();
            await stall;
        }

        async Task<bool> HasExpiredAsync(string group)
        {
            var state = await recipes.ExecuteAsync(SessionMachine.KindName, group, new RecipeCommand(RecipeOperation.Get));
            return state.IsOk && RecipeMachine<SessionGroupState>.StateOf(state.Reply.Data).Sessions.All(session => session.HasEnded);
        }
    }
}
