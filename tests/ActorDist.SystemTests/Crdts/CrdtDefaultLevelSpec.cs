using System.Text.Json.Nodes;
using ActorDist.Harness.Links;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Crdts;

/// <summary>Requests that name no level, for every CRDT type and operation that the node lists.</summary>
[FullTier]
public sealed class CrdtDefaultLevelSpec() : ClusterTest(RealCluster.Of(3))
{
    [SimulatedFact]
    public async Task A_client_that_alternates_between_lagging_nodes_gets_the_answers_of_one_node()
    {
        await SeparateN1FromN3Async();

        // With a clock that is ahead, a last-write-wins update must have seen its predecessor to replace it.
        using var n2 = Door("n2");
        Assert.InRange((await n2.SendAsync("PUT", "v1/faults/clock", """{"node":"n1","skew":"60s"}""")).Status, 200, 299);

        // The rights of a bounded counter belong to a node, so its answers differ by design.
        var types = (await TypesAsync()).Where(type => type.Name is not "bounded-counter");
        var differences = await Task.WhenAll(types.Select(async type =>
        {
            var expected = await PlayAsync(type, $"one-{type.Name}", "n2");
            var actual = await PlayAsync(type, $"two-{type.Name}", "n1", "n3");
            return expected.Zip(actual).Where(pair => !pair.First.Equals(pair.Second, StringComparison.Ordinal))
                .Select(pair => $"{type.Name}: expected {pair.First}, got {pair.Second}").FirstOrDefault();
        }));

        Assert.True(differences.All(each => each is null), string.Join('\n', differences.OfType<string>()));
    }

    [SimulatedFact]
    public async Task A_lagging_node_can_spend_rights_that_were_just_transferred_to_it()
    {
        const string Stock = "v1/crdts/bounded-counter/stock";
        await SeparateN1FromN3Async();
        using var n1 = Door("n1");
        using var n3 = Door("n3");
        await n1.OnceAsync("POST", Stock, """{"act":"inc","by":5}""");
        await n1.OnceAsync("POST", Stock, """{"act":"transfer","to":"n3","by":2}""");

        await n3.OnceAsync("POST", Stock, """{"act":"dec","by":2}""");

        Assert.Equal(3, (int)(await n1.SendAsync("GET", Stock)).Json()["value"]!);
    }

    [SimulatedFact]
    public async Task Pbm_finds_a_CRDT_without_its_type_on_a_lagging_node()
    {
        await SeparateN1FromN3Async();
        foreach (var type in await TypesAsync())
        {
            await PbmAsync("n1", $"crdt create -k {type.Name} -t {type.Name}");
            Assert.StartsWith($"{type.Name} | {type.Name} |", await PbmAsync("n3", $"crdt get -k {type.Name}"), StringComparison.Ordinal);
        }

        await PbmAsync("n1", "crdt add -k aw-set -e milk");
        Assert.Contains("{bread, milk}", await PbmAsync("n3", "crdt add -k aw-set -e bread"), StringComparison.Ordinal);
    }

    [SimulatedFact]
    public async Task A_retry_in_pbm_shows_the_value_on_a_lagging_node_and_is_unknown_in_a_minority()
    {
        const string Sale = "crdt inc -k sold -t pncounter --id sale-17";
        await SeparateN1FromN3Async();
        Assert.Equal(await PbmAsync("n1", Sale), await PbmAsync("n3", Sale));

        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n1", "n2"], ["n3"]), Cancellation);
        await PbmAsync("n1", "crdt inc -k returned -t pncounter --id return-1");

        Assert.Contains("| unknown |", await PbmAsync("n3", "crdt inc -k returned -t pncounter --id return-1"), StringComparison.Ordinal);
    }

    [SimulatedFact]
    public async Task In_a_minority_nothing_changes_and_the_error_offers_the_level_local()
    {
        var types = await TypesAsync();
        using var n3 = Door("n3");
        await n3.OnceAsync("POST", "v1/crdts/aw-set/basket", """{"act":"add","element":"milk"}""");
        await new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n1", "n2"], ["n3"]), Cancellation);

        await Task.WhenAll(types.Select(async type =>
        {
            var route = $"v1/crdts/{type.Name}/{type.Name}";
            await FailsAsync("PUT", route);
            Assert.Equal(404, (await n3.SendAsync("GET", $"{route}?r=local")).Status);
            Assert.Equal(204, (await n3.SendAsync("POST", $"{route}?w=local", type.Update(type.Acts[0], 0).ToJsonString())).Status);
            await FailsAsync("DELETE", route);
            Assert.Matches("503.*-r local", $"{await n3.SendAsync("GET", route)}");
            Assert.Equal(200, (await n3.SendAsync("GET", $"{route}?r=local")).Status);
        }));

        Assert.Matches("failed.*-w local", await PbmAsync("n3", "crdt add -k basket -t aw-set -e bread"));
        Assert.Matches("failed.*-w local", await PbmAsync("n3", "crdt remove -k basket -e milk"));
        Assert.Contains("{milk, tea}", await PbmAsync("n3", "crdt add -k basket -e tea -w local"), StringComparison.Ordinal);

        async Task FailsAsync(string method, string route) =>
            Assert.Matches("503.*failed.*-w local", $"{await n3.SendAsync(method, route)}");
    }

    /// <summary>Each of the two still has a majority with n2, but hears of the other's updates only later, from n2.</summary>
    private Task SeparateN1FromN3Async() =>
        new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(new LinkFault.Partition(["n1"], ["n3"]), Cancellation);

    /// <summary>Sends each request to the next node. It reads on the same node, since a read would update a lagging one.</summary>
    private async Task<List<string>> PlayAsync(CrdtType type, string name, params string[] nodes)
    {
        var route = $"v1/crdts/{type.Name}/{name}";
        var otherType = type.Name is "flag" ? "gset" : "flag";
        List<(string Method, string Route, JsonObject? Body)> requests =
        [
            ("PUT", route, null),
            ("PUT", $"v1/crdts/{otherType}/{name}", null),
            .. type.Script().Select(update => ("POST", route, (JsonObject?)update)),
            ("DELETE", route, null),
            ("POST", route, type.Update(type.Acts[0], 0)),
            ("PUT", $"v1/crdts/{otherType}/{name}", null),
        ];

        List<string> answers = [];
        foreach (var (number, request) in requests.Index())
        {
            using var door = Door(nodes[number % nodes.Length]);
            var body = request.Body?.ToJsonString();
            var written = await door.SendAsync(request.Method, request.Route, body, key: $"{name}-{number}");
            var read = await door.SendAsync("GET", route);
            var value = read.Json()["value"];

            // A vertex of a dag is named after the node that added it.
            if (type.Name is "dag" && value is not null)
                value = value["edges"]!.AsArray().Count;
            answers.Add($"{number} {request.Method} {body}: {written.Status}, then {read.Status} {value?.ToJsonString()}");
        }

        return answers;
    }

    private KeyedDoor Door(string node) => new([Home.Node(node)]);

    private async Task<string> PbmAsync(string node, string command)
    {
        using var pbm = await PbmSocket.ConnectAsync(Home.Node(node).Spec.PbmPort, Cancellation);
        return (await pbm.RunAsync(command.Split(' '), isStreaming: false, Cancellation)).Text;
    }

    private async Task<List<CrdtType>> TypesAsync()
    {
        using var door = Door("n2");
        var types = (await door.SendAsync("GET", "v1/crdts/types")).Json()["types"]!.AsArray();
        return [.. types.Select(type => new CrdtType((string)type!["name"]!, [.. type["acts"]!.AsArray().Select(act => (string)act!)]))];
    }

    private sealed record CrdtType(string Name, string[] Acts)
    {
        /// <summary>Every operation directly after every other one, all on the same element or key.</summary>
        public IEnumerable<JsonObject> Script()
        {
            string[] acts = Name is "map" ? [.. Acts, "remove counter"] : Acts;
            return acts.SelectMany(first => acts.SelectMany(second => (string[])[first, second])).Select(Update);
        }

        public JsonObject Update(string act, int number)
        {
            JsonObject update = act switch
            {
                "add" when Name is "dag" => new() { ["element"] = $"e{number}" },
                "edge" when Name is "dag" => new() { ["from"] = "^", ["to"] = "$" },
                "add" or "remove" when Name is not ("lww-map" or "pncounter-map") => new() { ["element"] = "e" },
                "remove counter" => new() { ["field"] = "counter" },
                "inc" => new() { ["by"] = 3 },
                "set" => new() { ["value"] = $"{number}" },
                "edge" => new() { ["from"] = "e", ["to"] = "e" },
                "edit" => new() { ["index"] = number, ["insert"] = $"{number}" },
                _ => [],
            };
            update["act"] = act.Split(' ')[0];
            if (Name.EndsWith("map", StringComparison.Ordinal))
                update["path"] = "key";
            return update;
        }
    }
}
