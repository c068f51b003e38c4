using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Tour.Steps;

/// <summary>Tour steps on the sharded autoscaler.</summary>
internal static class ShardingSteps
{
    private const string ShardType = "request";
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    public static async Task<Finding> RebalanceAsync(StepCluster cluster)
    {
        const int Requests = 200;
        var (timeline, victim, observer) = (cluster.Timeline, cluster.Last, cluster.Lab.Node(cluster.First));
        var (requests, auditor) = (Workload.Audited(cluster.Lab.Seed, groups: 8).Take(Requests).ToList(), new Auditor());
        var flow = new RequestFlow([observer.Client], Stopwatch.StartNew()) { Auditor = auditor };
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
        timeline.Caption($"{victim} is killed. Its shards restart on the survivors.");
        var probe = 0;
        await cluster.UntilAsync("the survivors host every shard", async () =>
        {
            await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => observer.Client.OwnerAnswersAsync($"probe-{probe++}", Timeout, cluster.Stop)));
            return !orphans.Except(shards.Where(each => !IsVictim(each.Key)).SelectMany(each => each.Value), StringComparer.Ordinal).Any();
        });
        var failover = timeline.Now - killed;

        await cluster.SpeakerAsync($"Restart {victim}");
        timeline.Caption($"{victim} restarts and joins. The coordinator moves shards until the load is even. Purple shards have moved.");
        await cluster.Lab.StartAsync(victim, cluster.Stop);
        isDead = false;
        await cluster.UntilAsync("the shards are balanced again", IsBalanced);
        await cluster.UntilHealthyAsync();
        // A retry would make up for a lost request, so the groups are read both before and after the retries.
        await auditor.FinishAsync(cluster.Lab.Nodes, cloud: null, cluster.Stop);
        var retries = new RequestFlow([observer.Client], Stopwatch.StartNew());
        await retries.SendAsync(requests.ToAsyncEnumerable(), cluster.Stop);
        var audit = await auditor.FinishAsync(cluster.Lab.Nodes, cluster.Lab.Cloud, cluster.Stop);
        var answered = Math.Min(flow.Acknowledged.Count, retries.Acknowledged.Count);
        var finding = answered < Requests ? Finding.Unknown($"Only {answered} of {Requests} requests were acknowledged.") : Finding.Held() with
        {
            Summary = $"{victim}'s {orphans.Length} shards ran elsewhere within {failover:0.0} s, it got {shards[victim].Length} back after its restart, "
                + $"and {Requests} requests for {audit.Requested} servers, each sent twice, created {audit.InCloud}.",
        };
        return finding.Given(audit);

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

    private sealed record Overview(IReadOnlyList<Entry> Nodes);

    private sealed record Entry(Report Report);

    private sealed record Report(string Node, IReadOnlyList<HostedShard> Shards);

    private sealed record HostedShard(string Type, string Shard);
}
