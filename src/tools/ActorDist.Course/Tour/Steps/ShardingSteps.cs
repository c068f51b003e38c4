using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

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

    public static async Task<Finding> RemoveTwoAsync(StepCluster cluster)
    {
        const int Servers = 10, Change = -2, Sends = 3;
        const string Chart = "Servers in the simulated cloud, out of 10", Without = "retried with new IDs", With = "retried with one ID";
        var (timeline, auditor, sent) = (cluster.Timeline, new Auditor(), new HashSet<ScalingRequest>());
        timeline.Caption($"Two scaling groups grow to {Servers} servers each.");
        timeline.Bar(Chart, Without, 0);
        timeline.Bar(Chart, With, 0);
        await Task.WhenAll(ScaleAsync(cluster.First, Without, Servers, "grow-1"), ScaleAsync(cluster.First, With, Servers, "grow-2"));
        await cluster.SpeakerAsync("Remove two, with retries");
        timeline.Caption("The client ignores each reply, as if it were lost, and retries on other nodes. Each copy has a new ID, so each executes.");
        var (careless, _) = await RemoveAsync(Without, id: null);
        await cluster.SpeakerAsync("Repeat with a request ID");
        timeline.Caption("Now every copy has the same ID. All reach one owner, which executes the request once.");
        var (careful, owners) = await RemoveAsync(With, "42");
        return Finding.Of(
                careful == -Change && careless == -Change * Sends,
                $"Sent {Sends} times, \"remove two\" deleted {careless} servers with new IDs and {careful} with one ID, which {owners} owned.")
            .Given(await auditor.FinishAsync(cluster.Lab.Nodes, cluster.Lab.Cloud, cluster.Stop));

        async Task<(int Deleted, string Owners)> RemoveAsync(string bar, string? id)
        {
            var (left, answering) = (Servers, new SortedSet<string>(StringComparer.Ordinal));
            foreach (var (i, node) in cluster.Nodes[..Sends].Index())
            {
                var copy = id ?? $"{i + 1}";
                (left, var trace) = await ScaleAsync(node, bar, Change, copy);
                var owns = trace.Trace.Rows.LastOrDefault(row => row.StartsWith("owns ")) ?? throw new ClusterException($"The trace of ID {copy} has no owner.");
                answering.Add(owns.From);
                foreach (var (j, each) in cluster.Nodes.Index())
                {
                    var isOwner = string.Equals(each, owns.From, StringComparison.Ordinal);
                    timeline.Holds(each, isOwner ? $"owner of ID {copy}" : "", j <= i ? $"client sent copy {j + 1}" : null);
                }

                var action = owns.Text.EndsWith("knows the answer", StringComparison.Ordinal) ? "already done" : "executes";
                timeline.Sequence($"Remove two, {bar} (main steps of the trace)", [
                    .. trace.Rows($"remove two, ID {copy}").Where(row => row.From is SequenceRow.Client),
                    .. trace.Trace.Rows.Where(row => row.StartsWith("submit ") && !row.IsWithin(SequenceRow.Client, node))
                        .Select(row => row with { Text = $"to the owner of {copy}" }),
                    owns with { Text = $"{action}: {left} servers" },
                    .. trace.Trace.Rows.Where(row => row.To is SequenceRow.Client)
                        .Select(row => i < Sends - 1 ? row with { Received = null, Problem = "treated as lost" } : row),
                ]);
            }

            return (Servers - left, Names.Of(answering));
        }

        async Task<(int Servers, TracedOperation Trace)> ScaleAsync(string node, string bar, int change, string id)
        {
            var request = new ScalingRequest($"{cluster.Key}-{id}", $"talk/{(bar is With ? "one-id" : "new-ids")}-{cluster.Lab.Seed}", change);
            var client = cluster.Lab.Node(node).Client;
            TracedOperation trace = null!;
            await (sent.Add(request) ? auditor.SendAsync(request, SendAsync, () => client, cluster.Stop) : SendAsync());
            var servers = 0;
            if (await client.GroupAsync(request.GroupId, cluster.Stop) is not { } group)
                return (servers, trace);
            await cluster.UntilAsync($"{request.GroupId} has {group.State.DesiredCapacity} servers", async () =>
            {
                var ledger = await cluster.Lab.Cloud.Client.LedgerAsync(group.Key, cluster.Stop);
                timeline.Bar(Chart, bar, servers = ledger.Sum(entry => entry.Action switch { "created" => 1, "deleted" => -1, _ => 0 }));
                return servers == group.State.DesiredCapacity;
            });
            return (servers, trace);

            async Task<OperationOutcome> SendAsync()
            {
                trace = await cluster.TraceAsync(node, $"autoscale submit -i {request.RequestId} -g {request.GroupId} -c {change}");
                return OperationOutcome.Ok;
            }
        }
    }

    private sealed record Overview(IReadOnlyList<Entry> Nodes);

    private sealed record Entry(Report Report);

    private sealed record Report(string Node, IReadOnlyList<HostedShard> Shards);

    private sealed record HostedShard(string Type, string Shard);
}
