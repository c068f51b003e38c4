using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Crdts;

/// <summary>A node that is cut off restarts its actor system, and its CRDTs continue. Pruning takes seconds here instead of days.</summary>
[FullTier]
public sealed class CrdtReturnSpec() : ClusterTest(RealCluster.Of(
    3,
    Downing.OnCrashOrTimeout,
    "akka.cluster.distributed-data.pruning-interval=1s",
    "akka.cluster.distributed-data.max-pruning-dissemination=5s"))
{
    private const string Stock = "v1/crdts/bounded-counter/stock";

    /// <summary>Several times as long as pruning takes.</summary>
    private static readonly TimeSpan LongPartition = TimeSpan.FromSeconds(30);

    private NodeProcess Outsider => Cluster.Node("n3");

    private NodeProcess Leader => Cluster.Others(Outsider).MinBy(node => node.Spec.Port)!;

    private FaultSwitchLinks Links => new(() => Cluster.Nodes);

    [SimulatedFact]
    public async Task A_bounded_counter_spends_each_right_once_across_returns_and_a_long_partition()
    {
        Assert.True((await SendAsync(Leader, $"{Stock}?w=all", new { Act = "inc", By = 10 })).IsDone);
        Assert.True((await SendAsync(Leader, $"{Stock}?w=all", new { Act = "transfer", By = 4, To = "n3" })).IsDone);
        Assert.Equal(1, await SpendAsync(Outsider, atMost: 1));

        await CutOffAsync();
        Assert.Equal(1, await SpendAsync(Outsider, atMost: 1));
        await HealAsync();
        await CutOffAsync();
        Assert.Equal(2, await SpendAsync(Outsider, atMost: 10));

        await Task.Delay(LongPartition, Cancellation);
        Assert.Equal(6, await SpendAsync(Leader, atMost: 10));
        await HealAsync();

        await Eventually.HoldsAsync(async () => !(await SendAsync(Leader, $"{Stock}?raw=true")).BodyText.Contains('#'), "pruning resumes");
        foreach (var node in Cluster.Nodes)
        {
            Assert.Equal(0, await node.Client.CountAsync("bounded-counter", "stock", Reach.All, Cancellation));
            Assert.Equal(0, await SpendAsync(node, atMost: 1));
        }
    }

    /// <summary>Each type gets the same updates twice: across a return on n3, and on a node that stays a member.</summary>
    [SimulatedFact]
    public async Task Every_local_operation_of_every_type_works_across_a_return()
    {
        var types = (await SendAsync(Leader, "v1/crdts/types")).Json["types"]!.AsArray()
            .ToDictionary(type => $"{type!["name"]}", type => type!["acts"]!.AsArray().Select(act => $"{act}"), StringComparer.Ordinal);
        Assert.InRange(types.Count, 29, int.MaxValue);

        await UpdateAllAsync(round: 1);
        await CutOffAsync();
        await UpdateAllAsync(round: 2);
        await HealAsync();

        foreach (var type in types.Keys)
        {
            var expected = await ValueAsync(Leader, type, "steady");
            await Eventually.HoldsAsync(
                async () => string.Equals(expected, await ValueAsync(Leader, type, "returned"), StringComparison.Ordinal),
                $"the {type} of n3 has merged");
        }

        async Task UpdateAllAsync(int round)
        {
            foreach (var (type, acts) in types)
            {
                foreach (var update in acts.SelectMany(act => UpdatesOf(type, act, round)))
                {
                    await UpdateAsync(Leader, type, "steady", update);
                    await UpdateAsync(Outsider, type, "returned", update);
                    Assert.Equal((type, await ValueAsync(Leader, type, "steady")), (type, await ValueAsync(Outsider, type, "returned")));
                }
            }
        }
    }

    /// <summary>The second round removes or spends what the first has added.</summary>
    private static object[] UpdatesOf(string type, string act, int round)
    {
        var path = type.EndsWith("map", StringComparison.Ordinal) ? PathOf(type, act, round) : null;
        return (type, act) switch
        {
            // A transfer needs a member to receive it.
            (_, "transfer") => [],
            (_, "inc") => [new { act, path, By = round == 1 ? 10 : 1 }],
            (_, "dec") => [new { act, path, By = 2 * round }],
            ("dag", "edge") => [new { act, From = "^", To = "$" }],
            (_, "add") => [new { act, path, Element = $"a{round}" }, new { act, path, Element = $"b{round}" }],
            (_, "remove") when round == 1 => [],
            ("lww-map" or "pncounter-map", "remove") => [new { act, Path = "k1" }],
            (_, "remove") => [new { act, Path = path is null ? null : PathOf(type, "add", round: 1), Element = "a1" }],
            (_, "edge") => [new { act, From = "b1", To = $"b{round}" }],
            (_, "set") => [new { act, path, Value = $"{round}" }],
            (_, "edit") => [new { act, Index = 0, Insert = $"text {round}" }, new { act, Index = 6 * (round - 1), Delete = 1 }],
            _ => [new { act, path }],
        };
    }

    private static string PathOf(string type, string act, int round) => type is "map" ? $"{act switch
    {
        "inc" or "dec" => "count",
        "enable" or "disable" => "flag",
        _ => act,
    }}{round}" : $"k{round}";

    private static async Task UpdateAsync(NodeProcess node, string type, string name, object update)
    {
        var reply = await SendAsync(node, $"v1/crdts/{type}/{name}-{type}?w=local", update);
        Assert.True(reply.IsDone, $"{update} of a {type} on {node.Name}: {reply.Error}");
    }

    /// <summary>A vertex of a dag ends with the dot that added it, which differs between nodes.</summary>
    private static async Task<string> ValueAsync(NodeProcess node, string type, string name)
    {
        var value = (await SendAsync(node, $"v1/crdts/{type}/{name}-{type}?r=local")).Json["value"];
        return type is "dag" ? $"{value?["vertices"]?.AsArray().Count} vertices" : $"{value?.ToJsonString()}";
    }

    /// <summary>Decrements until the node has no rights left, and returns how often it could.</summary>
    private static async Task<int> SpendAsync(NodeProcess node, int atMost)
    {
        for (var spent = 0; spent < atMost; spent++)
        {
            var reply = await SendAsync(node, $"{Stock}?w=local", new { Act = "dec" });
            if (reply.Status == 409)
                return spent;
            Assert.True(reply.IsDone, reply.Error);
        }

        return atMost;
    }

    private static Task<Reply> SendAsync(NodeProcess node, string route, object? body = null) => NodeHttp.SendAsync(
        body is null ? HttpMethod.Get : HttpMethod.Post,
        new Uri(node.Spec.Http, route),
        body is null ? null : NodeHttp.Json(body),
        RealCluster.Deadline,
        Cancellation);

    private async Task CutOffAsync()
    {
        await Links.BreakAsync(new LinkFault.Partition(["n3"], ["n1", "n2"]), Cancellation);
        await RealCluster.WaitOutsideAsync([Outsider], Cancellation);
    }

    private async Task HealAsync()
    {
        await Links.HealAsync(Cancellation);
        await Cluster.ReadyAsync(Cancellation);
    }
}
