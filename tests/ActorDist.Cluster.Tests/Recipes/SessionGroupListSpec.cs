using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes.Sessions;
using Xunit;

namespace ActorDist.Cluster.Tests.Recipes;

public sealed class SessionGroupListSpec(RecipeNodes shared) : IClassFixture<RecipeNodes>
{
    [Fact]
    public async Task A_cached_listing_is_reused_a_limited_number_of_times_and_only_if_the_local_replica_agrees()
    {
        var consensus = shared.Nodes["n1"].Consensus;
        IReadOnlyList<RegisterKey> stored = [];
        SessionGroupList current = new(consensus, () => stored), missesWrites = new(consensus, () => []), noReplica = new(consensus, () => null);
        foreach (var list in new[] { current, missesWrites, noReplica })
            Assert.Empty(await list.ReadAsync());

        await using var session = await shared.Nodes["n2"].Recipes.StartAsync(TimeSpan.FromMinutes(1), "spec");
        stored = [new RegisterKey(SessionMachine.KindName, session.Id.Group)];

        Assert.Equal([session.Id.Group], await current.ReadAsync(), StringComparer.Ordinal);
        Assert.Equal([session.Id.Group], await noReplica.ReadAsync(), StringComparer.Ordinal);
        for (var i = 0; i < SessionGroupList.MaxReuses; i++)
            Assert.Empty(await missesWrites.ReadAsync());
        Assert.Equal([session.Id.Group], await missesWrites.ReadAsync(), StringComparer.Ordinal);
    }
}
