using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Cluster.Tests.Recipes;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

public sealed class RegisterQueriesSpec(RecipeNodes shared) : IClassFixture<RecipeNodes>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private RegisterNode Writer => shared.Nodes["n1"];

    private RegisterQueries Queries => Of(shared.Nodes["n2"]);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    public async Task Pages_hold_each_live_register_of_the_prefix_once_in_byte_order(int limit)
    {
        var prefix = $"{limit}b";
        string[] names = [prefix, $"{prefix} ", $"{prefix}/a", $"{prefix}\uFF21", $"{prefix}😀"];
        await PutAsync([.. names, $"{limit}a", $"{limit}c", $"{prefix}/gone"]);
        Assert.True((await Writer.Registers.DeleteAsync($"{prefix}/gone")).IsOk);
        Assert.Equal(names.Chunk(limit), await PagesAsync(prefix, limit));
        Assert.Equal(5, (await Queries.ListAsync(prefix, after: "0", 10, Cancel)).Registers.Count);
        Assert.Empty((await Queries.ListAsync(prefix, after: "z", 10, Cancel)).Registers);
    }

    [Fact]
    public async Task Large_values_shorten_a_page()
    {
        await PutAsync(Enumerable.Range(0, 5).Select(i => $"large{i}"), RegisterState.MaxContentBytes);
        Assert.Equal([3, 2], (await PagesAsync("large", 100)).Select(page => page.Length));
    }

    [Fact]
    public async Task A_transaction_is_listed_as_soon_as_it_is_acknowledged()
    {
        Assert.True((await Writer.Transactions.ExecuteAsync(new([], TransactionText.Steps("put tx/a 1; put tx/b 2"), []))).Succeeded);
        Assert.Equal([["tx/a", "tx/b"]], await PagesAsync("tx/", 100));
    }

    [Fact]
    [FullTier]
    public async Task The_work_for_a_page_is_bounded_among_many_keys_and_many_tombstones()
    {
        var names = Enumerable.Range(0, RegisterQueries.MaxScanned + 100).Select(i => $"many{i:0000}").ToArray();
        await PutAsync(names[..200]);
        var amongFew = await WorkAsync("many0010");
        await PutAsync(names[200..]);
        Assert.Equal((amongFew, amongFew), (await WorkAsync("many0010"), await WorkAsync("many1900")));
        Assert.Equal(names.Chunk(RegisterQueries.MaxLimit), await PagesAsync("many", RegisterQueries.MaxLimit));

        foreach (var batch in names[..^1].Chunk(200))
            Assert.All(await Task.WhenAll(batch.Select(name => Writer.Registers.DeleteAsync(name))), result => Assert.True(result.IsOk));
        Assert.Equal([[], [names[^1]]], await PagesAsync("many", 100));

        async Task<int> WorkAsync(string after)
        {
            var counted = new CountingConsensus(Writer.Consensus);
            await new RegisterQueries(counted, Writer.Part<IRegisterWatch>()).ListAsync("many", after, 100, Cancel);
            return counted.Keys;
        }
    }

    [Fact]
    public async Task A_watch_follows_creation_and_deletion_and_resumes_on_any_node()
    {
        Assert.False((await NextAsync("n2", after: null))!.Exists);
        Assert.Null(await Queries.WatchAsync("watched", 0, TimeSpan.FromMilliseconds(20), Cancel));
        var waiting = NextAsync("n2", 0);
        var first = (await Writer.Registers.PutAsync("watched", "a"u8.ToArray())).Version;
        Assert.Equal(first, (await waiting)!.Version);

        await PutAsync(["watched"]);
        var last = (await Writer.Registers.PutAsync("watched", "c"u8.ToArray())).Version;
        Assert.Equal("c"u8.ToArray(), (await NextAsync("n3", first))!.Value.ToArray());
        waiting = NextAsync("n3", last);
        await Writer.Registers.DeleteAsync("watched");
        Assert.False((await waiting)!.Exists);
        Assert.Null(await Queries.WatchAsync("watched", 0, TimeSpan.Zero, Cancel));

        Task<RegisterEntry?> NextAsync(string node, long? after) =>
            Of(shared.Nodes[node]).WatchAsync("watched", after, Eventually.Patience, Cancel);
    }

    [Fact]
    [FullTier]
    public async Task Without_a_quorum_a_watch_and_a_listing_fail()
    {
        await using var nodes = await RegisterNodes.StartAsync(2, Cancel);
        var waiting = Of(nodes["n1"]).WatchAsync("a", 0, Timeout.InfiniteTimeSpan, Cancel);
        await nodes.StopAsync("n2");
        await Assert.ThrowsAsync<QuorumUnavailableException>(() => Of(nodes["n1"]).ListAsync("", "", 1, Cancel));
        await Assert.ThrowsAsync<QuorumUnavailableException>(() => waiting.WaitAsync(Eventually.Patience, Cancel));
    }

    private static RegisterQueries Of(RegisterNode node) => new(node.Consensus, node.Part<IRegisterWatch>());

    private async Task PutAsync(IEnumerable<string> names, int size = 1)
    {
        foreach (var batch in names.Chunk(200))
        {
            var results = await Task.WhenAll(batch.Select(name => Writer.Registers.PutAsync(name, new byte[size])));
            Assert.All(results, result => Assert.True(result.IsOk, result.Error));
        }
    }

    private async Task<List<string[]>> PagesAsync(string prefix, int limit)
    {
        List<string[]> pages = [];
        for (var after = ""; after is not null && pages.Count < 10;)
        {
            (var registers, after) = await Queries.ListAsync(prefix, after, limit, Cancel);
            pages.Add([.. registers.Select(entry => entry.Key)]);
        }

        return pages;
    }

    private sealed class CountingConsensus(IConsensus inner) : IConsensus
    {
        public int Keys { get; private set; }

        public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
        {
            Keys++;
            return inner.ExecuteAsync(key, body, options);
        }

        public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit)
        {
            Keys += limit;
            return inner.ListAsync(kind, after, limit);
        }
    }
}
