using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>Listings, watches and comparisons through HTTP, pbm and the client.</summary>
[Collection(nameof(ThreeNodes))]
public sealed class RegisterApiSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    [Fact]
    public async Task Listings_are_paged()
    {
        using var client = Connect();
        string[] names = [.. Enumerable.Range(0, 5).Select(i => $"a&b/+{i}")];
        var binary = Enumerable.Repeat((byte)0xFF, 60_000).ToArray();
        await Task.WhenAll(names.Append("a&c").Select(name => client.Registers.PutAsync(name, binary, Cancellation)));
        var listed = await client.Registers.ListAsync("a&b/", cancellation: Cancellation).ToListAsync(Cancellation);
        Assert.Equal(names, listed.Select(entry => entry.Key), StringComparer.Ordinal);
        Assert.True(listed.TrueForAll(entry => entry.Value.Bytes.Span.SequenceEqual(binary)));
        Assert.Equal("a&b/+1\n(continue with --after 'a&b/+1')", await PbmAsync("register list -p a&b -a a&b/+0 -n 1 --keys-only"));
        Assert.Equal("a&b/+0\n", await Cluster.PbmAsync(Cluster.Nodes[0], "register", "list", "-p", "a&b", "-n", "1", "--keys-only"));
        Assert.Null(await client.Registers.GetAsync("", Cancellation));

        foreach (var name in (string[])["p1", "p2", "q"])
            await PbmAsync($"recipe queue put -k {name} -v x");
        Assert.Equal("""{"names":["p1"],"next":"p1"}""", await QueuesAsync("limit=1"));
        Assert.Equal("""{"names":["p2"]}""", await QueuesAsync("after=p1"));

        async Task<string> QueuesAsync(string query) =>
            (await client.AskAsync($"v1/recipes/queue?prefix=p&{query}", Cancellation))!.ToJsonString();
    }

    [Fact]
    public async Task A_watch_reports_creation_and_deletion()
    {
        using var client = Connect();
        await using var watch = client.Registers.WatchAsync("w/flag", cancellation: Cancellation).GetAsyncEnumerator(Cancellation);
        Assert.Null(await NextAsync());
        var (next, row) = (NextAsync(), PbmAsync("register watch -k w/flag --after 0 -n 1"));
        var version = await client.Registers.PutAsync("w/flag", "on", Cancellation);
        Assert.Equal(("on", $"w/flag | version {version} | on"), (await next, await row));
        var unchanged = await Assert.ThrowsAsync<RefusedException>(
            () => client.AskAsync($"v1/registers/w%2Fflag/watch?after={version}&waitMs=1", Cancellation));
        Assert.Equal(304, unchanged.Status);
        await client.Registers.DeleteAsync("w/flag", Cancellation);
        Assert.Null(await NextAsync());

        async Task<string?> NextAsync()
        {
            Assert.True(await watch.MoveNextAsync().AsTask().WaitAsync(RealCluster.Deadline, Cancellation));
            return watch.Current.Value?.Text;
        }
    }

    [Fact]
    public async Task Concurrent_buyers_do_not_oversell()
    {
        using var client = Connect();
        await client.Registers.PutAsync("seats", "11", Cancellation);
        var buy = new Transaction { If = [Condition.GreaterThan("seats", 9)], Then = [Step.Increment("seats", -1)] };
        var answers = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => client.Transactions.RunAsync(buy, Cancellation)));
        Assert.Equal(2, answers.Count(answer => answer.Succeeded));
        Assert.Equal("succeeded", await PbmAsync("txn run -c seats<=9;seats!=0 --fail"));
        Assert.Equal("compared otherwise", await PbmAsync("txn run -c seats>9 -l none"));
        Assert.Equal("compared otherwise (failed)", await PbmAsync("txn run -c seats>9 --fail"));

        await client.Registers.PutAsync("seats", "many", Cancellation);
        Assert.Equal(409, (await Assert.ThrowsAsync<RefusedException>(() => client.Transactions.RunAsync(buy, Cancellation))).Status);
    }

    [Fact]
    public async Task A_malformed_transaction_gets_400_with_the_field()
    {
        using var client = Connect();
        (string Body, string Error)[] cases =
        [
            ("""{"compare":[{"key":"k"}]}""", "'compare[0]' requires"),
            ("""{"compare":[{"key":"k","op":"=>","value":"1"}]}""", "'compare[0].op' must be"),
            ("""{"compare":[{"key":"k","op":"!=","exists":true}]}""", "'compare[0].op' applies"),
            ("""{"compare":[{"key":"k","version":null,"value":1}]}""", "'compare[0].value' is not valid. Cannot get the value of a token type 'Number' as a string"),
            ("""{"compare":{"key":"k"}}""", "'compare' is not valid. The JSON value could not be converted"),
            ("""{"success":[{"get":"n"},{"increment":"n","value":"-30"}]}""", "'success[1].value' applies"),
            ("""{"failure":[{"put":"n","value":"1","delta":2}]}""", "'failure[0].delta' applies"),
            ("""{"success":[{"increment":"n","delta":1.5}]}""", "'success[0].delta' is not valid. Either the JSON value is not in a"),
            ("""{"success":[{"incr":"n"}]}""", "'success[0].incr' is not valid. The JSON property 'incr' could not be mapped"),
            ("""{"success":[{"get":"n"}],"clockBoundMs":9223372036854775807}""", "'clockBoundMs' must be"),
        ];
        foreach (var (body, error) in cases)
        {
            var refused = await Assert.ThrowsAsync<RefusedException>(
                () => client.DoAsync(HttpMethod.Post, "v1/transactions", JsonNode.Parse(body)!.AsObject(), Cancellation));
            Assert.Equal(400, refused.Status);
            Assert.Contains(error, refused.Message, StringComparison.Ordinal);
        }
    }

    private ClusterClient Connect() => new(new ClientOptions(Cluster.Nodes[1].Spec.Http));

    private async Task<string> PbmAsync(string line)
    {
        using var pbm = await PbmSocket.ConnectAsync(Cluster.Nodes[0].Spec.PbmPort, Cancellation);
        return (await pbm.RunAsync(line.Split(' '), isStreaming: false, Cancellation)).Text;
    }
}
