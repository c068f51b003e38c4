using System.Diagnostics;
using ActorDist.Lab.Experiments;
using ActorDist.Lab.Runs;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Requests;

namespace ActorDist.Lab.Stage.Steps;

/// <summary>Tour steps on the sharded autoscaler.</summary>
internal static class ShardingSteps
{
    private const string ShardType = "request";
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    public static async Task<Finding> RebalanceAsync(StepCluster cluster)
    {
        const int Requests = 200;
        var (timeline, victim, observer) = (cluster.Timeline, cluster.Last, cluster.Lab.Node(cluster.First));
        var (requests, flow) = (Workload.Of(cluster.Lab.Seed, Requests), new RequestFlow([observer.Client], Stopwatch.StartNew()));
        var (shards, isDead) = (new Dictionary<string, string[]>(StringComparer.Ordinal), false);
        timeline.Caption($"Each square is a shard, which owns a share of the request IDs. {Requests} requests are executed.");
        await SampleAsync(cluster.Stop);
        await using var sampler = BackgroundLoop.Sampling(StepCluster.SampleInterval * 2, SampleAsync);
        await flow.SendAsync(requests.ToAsyncEnumerable(), cluster.Stop);
        await cluster.UntilAsync("the shards are balanced", IsBalanced);

        await cluster.SpeakerAsync($"Kill {victim}");
        var orphans = shards[victim];
        await cluster.Lab.KillAsync(victim, cluster.Stop);
        var killed = timeline.Now;
        isDead = true;
        timeline.Caption($"{victim} is killed. Its shards restart on the survivors as requests arrive for them.");
        var probe = 0;
        await cluster.UntilAsync("the survivors host every shard", async () =>
        {
            await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => observer.Client.OwnerAnswersAsync($"probe-{probe++}", Timeout, cluster.Stop)));
            return !orphans.Except(shards.Where(each => !IsVictim(each.Key)).SelectMany(each => each.Value), StringComparer.Ordinal).Any();
        });
        var failover = timeline.Now - killed;

        await cluster.SpeakerAsync($"Restart {victim}");
        timeline.Caption($"{victim} restarts and joins. The coordinator moves shards until the load is even.");
        await cluster.Lab.StartAsync(victim, cluster.Stop);
        isDead = false;
        await cluster.UntilAsync("the shards are balanced again", IsBalanced);
        await cluster.UntilHealthyAsync();
        var effects = await observer.Client.EffectsAsync(cluster.Stop, $"demo-{cluster.Lab.Seed}-");
        var kept = requests.Intersect(effects).Count();
        return flow.Acknowledged.Count < Requests ? Finding.Unknown($"Only {flow.Acknowledged.Count} of {Requests} requests were acknowledged.")
            : Finding.Of(
                kept == Requests,
                $"{victim}'s {orphans.Length} shards ran elsewhere within {failover:0.0} s, it got {shards[victim].Length} back after its restart, "
                + $"and {kept} of {Requests} acknowledged requests survived.");

        bool IsVictim(string node) => string.Equals(node, victim, StringComparison.Ordinal);

        bool IsBalanced() => shards.Values.Select(each => each.Length).Order().ToArray() is [> 0 and var least, .., var most]
            && most - least < cluster.Nodes.Length;

        async Task SampleAsync(CancellationToken stop)
        {
            var reports = (await NodeHttp.GetAsync<Overview>(new Uri(observer.Spec.Http, "cluster/overview"), Timeout, stop)).Nodes
                .Select(node => node.Report).Where(report => !(isDead && IsVictim(report.Node))).ToLookup(report => report.Node, StringComparer.Ordinal);
            shards = cluster.Nodes.ToDictionary(
                node => node,
                node => reports[node].SelectMany(report => report.Shards).Where(each => each.Type is ShardType).Select(each => each.Shard).ToArray(),
                StringComparer.Ordinal);
            foreach (var (node, hosted) in shards)
                timeline.Add(new Mark(timeline.Now, MarkKind.Shards, node, Text: string.Join(' ', hosted.Order(StringComparer.Ordinal))));
        }
    }

    public static async Task<Finding> RemoveTwoAsync(StepCluster cluster)
    {
        const int Servers = 10, Change = -2, Sends = 3;
        const string Chart = "Servers in the simulated cloud", Without = "retried without an ID", With = "retried with one ID";
        var timeline = cluster.Timeline;
        timeline.Caption($"Two scaling groups grow to {Servers} servers each.");
        timeline.Bar(Chart, Without, 0);
        timeline.Bar(Chart, With, 0);
        var groups = await Task.WhenAll(GrowAsync("no-id", Without), GrowAsync("with-id", With));
        await cluster.SpeakerAsync("Remove two, with retries");
        timeline.Caption("A client that misses the reply retries on other nodes. Each copy looks like a new request.");
        var careless = await RemoveAsync(groups[0], Without, id: null);
        await cluster.SpeakerAsync("Repeat with a request ID");
        timeline.Caption("Now every copy has the same ID. All reach one owner, which executes the request once.");
        var careful = await RemoveAsync(groups[1], With, "42");
        return Finding.Of(
            careful == -Change && careless == -Change * Sends,
            $"Sent {Sends} times, \"remove two\" deleted {careless} servers without a request ID and {careful} with one, according to the cloud's ledger.");

        GroupClient Groups(string node) => new(cluster.Lab.Node(node).Spec.Http, "talk");

        async Task<GroupHandle> GrowAsync(string name, string bar)
        {
            var group = await Groups(cluster.First).CreateAsync($"{name}-{cluster.Lab.Seed}", Servers, [Servers, Change], $"{cluster.Key}-{name}", cluster.Stop);
            await ScaleAsync(cluster.First, group, Servers, $"grow-{name}", bar);
            return group;
        }

        async Task<int> RemoveAsync(GroupHandle group, string bar, string? id)
        {
            foreach (var node in cluster.Nodes[..Sends])
            {
                var left = await ScaleAsync(node, group, Change, id ?? node, bar);
                timeline.Holds(node, id is null ? "no ID" : $"ID {id}", "remove two");
                timeline.Reply("Requests", node, id is null ? "remove two" : $"remove two, ID {id}", $"{left} left", highlight: left < Servers + Change);
            }

            return (await cluster.Lab.Cloud.Client.LedgerAsync(group.Key, cluster.Stop)).Count(entry => entry.Action is "deleted");
        }

        async Task<int> ScaleAsync(string node, GroupHandle group, int change, string id, string bar)
        {
            await cluster.UntilAsync(
                $"{node} scales {group.Name}",
                async () => (await Groups(node).ExecuteAsync(group, change, $"{cluster.Key}-{id}", Timeout, cluster.Stop)).Outcome == SubmitOutcome.Executed);
            var (desired, servers) = ((await Groups(node).StateAsync(group, cluster.Stop)).DesiredCapacity, 0);
            await cluster.UntilAsync($"{group.Name} has {desired} servers", async () =>
            {
                var ledger = await cluster.Lab.Cloud.Client.LedgerAsync(group.Key, cluster.Stop);
                timeline.Bar(Chart, bar, servers = ledger.Sum(entry => entry.Action switch { "created" => 1, "deleted" => -1, _ => 0 }));
                return servers == desired;
            });
            return servers;
        }
    }

    private sealed record Overview(IReadOnlyList<Entry> Nodes);

    private sealed record Entry(Report Report);

    private sealed record Report(string Node, IReadOnlyList<HostedShard> Shards);

    private sealed record HostedShard(string Type, string Shard);
}
