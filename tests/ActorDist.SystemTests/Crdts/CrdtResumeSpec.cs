using System.Net.Http.Json;
using System.Net.ServerSentEvents;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using Xunit;

namespace ActorDist.SystemTests.Crdts;

/// <summary>Streams of every CRDT type, on a replica that is behind and on a member that is not a replica.</summary>
[FullTier]
public sealed class CrdtResumeSpec() : ClusterTest(RealCluster.Of(3))
{
    [SimulatedFact]
    public async Task A_stream_that_resumes_on_a_lagging_replica_does_not_go_back()
    {
        using var http = new HttpClient();
        var types = await TypesAsync(http);
        var links = new FaultSwitchLinks(() => Cluster.Nodes);
        foreach (var type in types.Where(type => type.Acts[0] is not "enable"))
            await UpdateAsync(http, type, 1, "all");
        await links.BreakAsync(new LinkFault.Partition(["n1", "n2"], ["n3"]), Cancellation);
        Dictionary<CrdtType, string> seen = [];
        foreach (var type in types)
        {
            await UpdateAsync(http, type, 2, "majority");

            // An ID starts with a hash of its value. With another hash, the resumed stream does not skip its first value.
            var id = await LastIdAsync(http, "n1", type);
            seen[type] = $"00000000{id[8..]}";
        }

        var isolated = await Task.WhenAll(types.Select(ResumeAsync));
        Assert.All(isolated, first => Assert.Equal(("behind", false), (first.EventType, HasMajority(first))));

        // The streams race with the replication that follows the healing.
        await links.HealAsync(Cancellation);
        await Task.WhenAll(types.Select(async type =>
        {
            SseItem<string> first = default;
            await Eventually.HoldsAsync(async () => (first = await ResumeAsync(type)).EventType is "message", $"{type.Name} catches up");
            Assert.Equal((type.Name, await ReadAsync(http, type)), (type.Name, ValueOf(first.Data)));
        }));

        Task<SseItem<string>> ResumeAsync(CrdtType type) => StreamAsync(http, "n3", type, seen[type]).FirstAsync(Cancellation).AsTask();
    }

    [SimulatedFact]
    public async Task A_stream_warns_before_it_goes_back_over_an_update_that_only_its_previous_node_has()
    {
        using var http = new HttpClient();
        var types = (await TypesAsync(http)).Where(type => type.Acts[0] is not "enable").ToList();
        foreach (var type in types)
            await UpdateAsync(http, type, 1, "all");
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n1"], ["n2", "n3"]), Cancellation);

        await Task.WhenAll(types.Select(async type =>
        {
            await UpdateAsync(http, type, 2, "local");
            var seen = await LastIdAsync(http, "n1", type);

            var first = await StreamAsync(http, "n2", type, seen).FirstAsync(Cancellation);

            Assert.Equal((type.Name, "behind"), (type.Name, first.EventType));
            Assert.True(HasMajority(first));
        }));
    }

    [SimulatedFact]
    public async Task A_stream_that_moves_between_healthy_nodes_keeps_a_local_update_without_a_warning()
    {
        using var http = new HttpClient();
        foreach (var type in (await TypesAsync(http)).Where(type => type.Acts[0] is not "enable"))
        {
            await UpdateAsync(http, type, 1, "local");
            var seen = await LastIdAsync(http, "n1", type);
            await UpdateAsync(http, type, 2, "local");

            var first = await StreamAsync(http, "n2", type, seen).FirstAsync(Cancellation);

            Assert.Equal((type.Name, "message"), (type.Name, first.EventType));
            Assert.Equal((type.Name, await ReadAsync(http, type)), (type.Name, ValueOf(first.Data)));
        }
    }

    [SimulatedFact]
    public async Task A_member_that_is_not_a_replica_streams_the_value_and_the_deletion()
    {
        await Cluster.JoinAsync("n4", Cancellation);
        await Cluster.MembersBecomeAsync(Cluster.Nodes, Cluster.Nodes, Cancellation);
        using var http = new HttpClient();
        var types = await TypesAsync(http);
        foreach (var type in types)
        {
            await UpdateAsync(http, type, 1, "all");
            await using var stream = StreamAsync(http, "n4", type, after: "").GetAsyncEnumerator(Cancellation);
            Assert.True(await stream.MoveNextAsync());
            Assert.Equal((type.Name, "message"), (type.Name, stream.Current.EventType));
            Assert.Equal(await ReadAsync(http, type), ValueOf(stream.Current.Data));

            (await http.DeleteAsync(Route("n1", type, "?w=all"), Cancellation)).EnsureSuccessStatusCode();

            Assert.True(await stream.MoveNextAsync());
            Assert.Equal((type.Name, "deleted"), (type.Name, stream.Current.EventType));
            Assert.False(await stream.MoveNextAsync());
            Assert.Equal("deleted", (await StreamAsync(http, "n4", type, after: "").SingleAsync(Cancellation)).EventType);
        }
    }

    [SimulatedFact]
    public async Task A_forwarded_stream_warns_and_continues_if_its_replica_dies_with_an_update()
    {
        using var http = new HttpClient();
        var forwarded = await WatchUnreplicatedUpdatesAsync(http);

        await Home.Node(forwarded.Replica).KillAsync(Cancellation);

        await Task.WhenAll(forwarded.Watches.Select(async watch =>
        {
            await using var stream = watch.Stream;
            Assert.Equal((watch.Type.Name, "behind"), (watch.Type.Name, (await NextAsync(stream)).EventType));
            await AssertNextValueAsync(stream, watch.ReplicatedValue);

            await UpdateAsync(http, watch.Type, 3, "local", "n4");
            await AssertNextValueAsync(stream, await ReadAsync(http, watch.Type, "n4"));
        }));
    }

    [SimulatedFact]
    public async Task A_forwarded_stream_waits_without_a_warning_until_its_next_replica_has_caught_up()
    {
        using var http = new HttpClient();
        var forwarded = await WatchUnreplicatedUpdatesAsync(http);
        var links = new FaultSwitchLinks(() => Cluster.Nodes);
        var cut = new LinkFault.Partition(["n4"], [forwarded.Replica]);

        // A poll times out after 6 s of virtual time. The watch then finds the next replica behind, and gives it 5 s.
        await links.BreakAsync(cut, Cancellation);
        await Task.Delay(TimeSpan.FromSeconds(7), Cancellation);
        foreach (var watch in forwarded.Watches)
            Assert.Equal(watch.ReplicatedValue, await ReadAsync(http, watch.Type, "n4"));
        await links.HealAsync(Cancellation);
        await links.BreakAsync(cut, Cancellation);

        await Task.WhenAll(forwarded.Watches.Select(async watch =>
        {
            await using var stream = watch.Stream;
            await UpdateAsync(http, watch.Type, 3, "local", forwarded.Replica);
            await AssertNextValueAsync(stream, await ReadAsync(http, watch.Type, forwarded.Replica));
        }));
    }

    private static async Task<SseItem<string>> NextAsync(IAsyncEnumerator<SseItem<string>> stream)
    {
        Assert.True(await stream.MoveNextAsync().AsTask().WaitAsync(RealCluster.Deadline, Cancellation), "The stream has ended.");
        return stream.Current;
    }

    private static async Task AssertNextValueAsync(IAsyncEnumerator<SseItem<string>> stream, string expected)
    {
        var next = await NextAsync(stream);
        Assert.Equal("message", next.EventType);
        Assert.Equal(expected, ValueOf(next.Data));
    }

    /// <summary>Watches each operation-based type through n4, until it has shown an update that only n4's replica has.</summary>
    private async Task<ForwardedWatches> WatchUnreplicatedUpdatesAsync(HttpClient http)
    {
        await Cluster.JoinAsync("n4", Cancellation);
        await Cluster.MembersBecomeAsync(Cluster.Nodes, Cluster.Nodes, Cancellation);
        List<Watch> watches = [];
        foreach (var type in (await TypesAsync(http)).Where(type => type.Name.StartsWith("op-", StringComparison.Ordinal)))
        {
            await UpdateAsync(http, type, 1, "all");
            var stream = StreamAsync(http, "n4", type, after: "").GetAsyncEnumerator(Cancellation);
            watches.Add(new Watch(type, stream, ValueOf((await NextAsync(stream)).Data)));
        }

        var links = new FaultSwitchLinks(() => Cluster.Nodes);
        await links.BreakAsync(new LinkFault.Partition(["n1"], ["n2", "n3"]), Cancellation);
        await links.BreakAsync(new LinkFault.Partition(["n2"], ["n3"]), Cancellation);
        foreach (var watch in watches)
        {
            await UpdateAsync(http, watch.Type, 2, "local", "n4");
            await AssertNextValueAsync(watch.Stream, await ReadAsync(http, watch.Type, "n4"));
        }

        List<string> updated = [];
        foreach (var replica in (string[])["n1", "n2", "n3"])
        {
            var value = await ReadAsync(http, watches[0].Type, replica);
            if (!value.Equals(watches[0].ReplicatedValue, StringComparison.Ordinal))
                updated.Add(replica);
        }

        return new ForwardedWatches(Assert.Single(updated), watches);
    }

    private static string ValueOf(string body) => JsonNode.Parse(body)!["value"]!.ToJsonString();

    private static bool HasMajority(SseItem<string> warning) => (bool)JsonNode.Parse(warning.Data)!["hasMajority"]!;

    private async Task<string> LastIdAsync(HttpClient http, string node, CrdtType type) =>
        (await StreamAsync(http, node, type, after: "").FirstAsync(Cancellation)).EventId!;

    private async Task<CrdtType[]> TypesAsync(HttpClient http) =>
        (await http.GetFromJsonAsync<TypeList>(new Uri(Home.Node("n1").Spec.Http, "v1/crdts/types"), Cancellation))!.Types;

    private Uri Route(string node, CrdtType type, string rest) => new(Home.Node(node).Spec.Http, $"v1/crdts/{type.Name}/{type.Name}{rest}");

    private async Task UpdateAsync(HttpClient http, CrdtType type, int number, string level, string node = "n1")
    {
        using var update = new HttpRequestMessage(HttpMethod.Post, Route(node, type, $"?w={level}"));
        update.Content = JsonContent.Create(type.Update(number));
        using var reply = await http.SendAsync(NodeHttp.DeclineKey(update), Cancellation);
        reply.EnsureSuccessStatusCode();
    }

    private async Task<string> ReadAsync(HttpClient http, CrdtType type, string node = "n1") =>
        ValueOf(await http.GetStringAsync(Route(node, type, "?r=local"), Cancellation));

    private async IAsyncEnumerable<SseItem<string>> StreamAsync(HttpClient http, string node, CrdtType type, string after)
    {
        await using var body = await http.GetStreamAsync(Route(node, type, $"/changes?after={after}"), Cancellation);
        await foreach (var message in SseParser.Create(body).EnumerateAsync(Cancellation))
            yield return message;
    }

    private sealed record Watch(CrdtType Type, IAsyncEnumerator<SseItem<string>> Stream, string ReplicatedValue);

    private sealed record ForwardedWatches(string Replica, IReadOnlyList<Watch> Watches);

    private sealed record TypeList(CrdtType[] Types);

    private sealed record CrdtType(string Name, string[] Acts)
    {
        /// <summary>Updates with rising numbers each change the value, except that of a flag.</summary>
        public object Update(int number) => new
        {
            Act = Acts[0],
            Path = Name.EndsWith("map", StringComparison.Ordinal) ? "key" : null,
            Element = Acts[0] is "add" ? $"e{number}" : null,
            Value = Acts[0] is "set" ? $"{(Name is "min-register" ? -number : number)}" : null,
            Insert = Acts[0] is "edit" ? $"{number} " : null,
        };
    }
}
