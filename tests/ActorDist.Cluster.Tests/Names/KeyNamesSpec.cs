using ActorDist.Cluster.Names;
using ActorDist.Cluster.Tests.Recipes;
using ActorDist.Cluster.Tests.Registers;
using Xunit;

namespace ActorDist.Cluster.Tests.Names;

public sealed class KeyNamesSpec(RecipeNodes shared) : IClassFixture<RecipeNodes>
{
    private readonly RegisterNodes _nodes = shared.Nodes;

    [Fact]
    public async Task A_prefix_search_finds_live_names_and_omits_deleted_ones()
    {
        foreach (var name in (string[])["ord", "orchid", "order-1", "order-2", "order 3", "Order", "p", "ärger"])
            await _nodes["n1"].Registers.PutAsync(name, "x"u8.ToArray());
        await _nodes["n2"].Registers.DeleteAsync("order-2");
        var names = new KeyNames(_nodes["n3"].Consensus, _nodes["n3"].Recipes);

        Assert.Equal(["ord", "order 3", "order-1"], await names.ListAsync("register", "ord", 100), StringComparer.Ordinal);
        Assert.Equal(["ord", "order 3"], await names.ListAsync("register", "ord", 2), StringComparer.Ordinal);
        Assert.Equal(["ärger"], await names.ListAsync("register", "är", 100), StringComparer.Ordinal);
        Assert.Equal(["Order", "orchid", "ord", "order 3", "order-1", "p", "ärger"], await names.ListAsync("register", "", 100), StringComparer.Ordinal);
        Assert.Empty(await names.ListAsync("register", "zz", 100));
        await Assert.ThrowsAsync<FormatException>(() => names.ListAsync("register", "a\nb", 100));
    }

    [Fact]
    public async Task A_search_for_locks_finds_only_locks()
    {
        await using var session = await _nodes["n1"].Recipes.StartAsync(TimeSpan.FromSeconds(10), "spec");
        await using var grant = await session.LockAsync("deploy", TimeSpan.FromSeconds(10), TestContext.Current.CancellationToken);
        var names = new KeyNames(_nodes["n2"].Consensus, _nodes["n2"].Recipes);
        Assert.Equal(["deploy"], await names.ListAsync("lock", "d", 100), StringComparer.Ordinal);
        Assert.Empty(await names.ListAsync("queue", "d", 100));
    }
}
