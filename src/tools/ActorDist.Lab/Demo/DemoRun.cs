using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Demo;

/// <summary>
/// Runs the demo: starts a cluster, kills one node with SIGKILL under load, waits for its shards to move, and checks every request's
/// outcome. Scaling groups are resized throughout and checked against the cloud's ledger.
/// </summary>
/// <param name="options">The demo's options.</param>
/// <param name="home">An empty cluster directory. The caller must stop the processes started in it.</param>
/// <param name="timeline">Receives progress events.</param>
internal sealed class DemoRun(DemoOptions options, ClusterHome home, DemoTimeline timeline)
{
    /// <summary>The share of requests that is sent before the kill, so that every shard is in use.</summary>
    private const double ShareBeforeKill = 0.4;

    /// <summary>How many samples of acknowledged requests are repeated at the end.</summary>
    private const int RepeatAtMost = 50;

    private const int AuditedGroups = 24;

    /// <summary>The server build time, chosen so that some server is building for most of the run.</summary>
    private const string BuildTime = "200ms";

    private static readonly TimeSpan TakeoverTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan ViewTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ViewInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>The requests that remain at the kill are spread over this period, which outlasts a failover.</summary>
    private static readonly TimeSpan OutageTraffic = TimeSpan.FromSeconds(20);

    private Stopwatch Clock => timeline.Clock;

    /// <summary>Runs the demo. If the run itself fails, the verdict is unknown and includes the reason.</summary>
    public async Task<DemoReport> RunAsync(CancellationToken cancellation)
    {
        // Stops the background load on every exit path.
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        try
        {
            return await RunOnceAsync(stop.Token);
        }
        catch (Exception e) when (e is ClusterException or HttpRequestException)
        {
            timeline.Verdict(Verdict.Unknown, e.Message);
            return DemoReport.Aborted(options, e.Message);
        }
        finally
        {
            await stop.CancelAsync();
        }
    }

    private async Task<DemoReport> RunOnceAsync(CancellationToken cancellation)
    {
        var started = await StartAsync(cancellation);
        var requests = Workload.Audited(options.Seed, AuditedGroups).Take(options.Requests).ToList();
        await using var recording = options.IsRecorded ? await DemoRecording.StartAsync(home, requests[0].GroupId, cancellation) : null;
        var auditor = new Auditor();
        var flow = new RequestFlow([.. home.Nodes.Select(node => node.Client)], Clock) { Auditor = auditor };
        var before = (int)(requests.Count * ShareBeforeKill);
        var groups = options.Groups > 0 ? await GroupFlow.CreateAsync(home.Nodes, options.Groups, options.Seed, cancellation) : null;
        var scaling = groups?.RunAsync(cancellation);
        await flow.SendAsync(requests.Take(before).ToAsyncEnumerable(), cancellation);

        var victim = await VictimAsync(cancellation);
        NodeProcess[] survivors = [.. home.Nodes.Where(node => node != victim)];
        var homesBefore = await HomesAsync(survivors[0], shards: null, cancellation);
        ShowSpread(homesBefore, flow);
        if (groups is not null)
            await ShowGroupsAsync(survivors[0], victim, cancellation);

        if (recording is not null)
            await recording.KeepViewsAsync(victim, cancellation);

        var uid = (await survivors[0].Client.MembersAsync(cancellation)).Member(victim.Name)!.NodeUid;
        var extra = new RequestFlow([.. survivors.Select(node => node.Client)], Clock) { Auditor = auditor };
        var timing = new KillTiming(victim, survivors[0].Client, extra);
        // Skip the timed kill if the audit has already failed, because broken nodes may never reach the state that it waits for.
        var caught = auditor.Audit.IsViolated ? [] : await timing.FreezeAsync(cancellation);
        if (caught.Count > 0)
        {
            var found = $"{timing.Sent} extra requests found that moment";
            timeline.Event("frozen", $"{victim.Name} with {caught.Count} requests applied but not answered; {found}");
        }

        var takenOver = new TaskCompletionSource();
        var gap = OutageTraffic / Math.Max(1, requests.Count - before);
        var traffic = flow.SendAsync(RequestFlow.PacedAsync(requests.Skip(before), gap, takenOver.Task, cancellation), cancellation);
        var outage = await BreakAsync(victim, uid, survivors, flow, cancellation);
        var homesAfter = await HomesAsync(survivors[0], homesBefore.Keys.ToArray(), cancellation);
        var moves = ShardHomes.Moves(homesBefore, homesAfter);
        var coordinator = (await survivors[0].Client.MembersAsync(cancellation)).OldestName;
        ShowMoves(moves, outage, coordinator);

        takenOver.SetResult();
        await Task.WhenAll(traffic, timing.Sending);
        timeline.Event("drained", $"{flow.Acknowledged.Count} of {requests.Count} requests acknowledged, {flow.Retries} retries under the same ID");
        var interrupted = caught.Count(extra.Acknowledged.ContainsKey);
        if (timing.Sent > 0)
            timeline.Event("interrupted", $"{interrupted} requests after their group had applied them; other nodes answered their retries");

        groups?.Finish();
        var scaled = scaling is null ? [] : await scaling;
        var (repeated, wrong) = await RepeatAsync(requests, flow, cancellation);
        var recorded = await RecordedAsync(survivors[0], flow.Acknowledged.Count, cancellation);
        var audit = await auditor.FinishAsync(survivors, home.Cloud, cancellation);
        var ledgers = await LedgersAsync(scaled, cancellation);
        var judged = DemoVerdict.Judge(new DemoEvidence
        {
            Requests = requests,
            Acknowledged = [.. flow.Acknowledged.Keys],
            Audit = audit,
            Recorded = recorded,
            Interrupted = interrupted,
            WrongAnswers = [.. flow.WrongAnswers, .. extra.WrongAnswers, .. wrong],
            Repeated = repeated,
            KillObserved = outage.KillObserved,
            ShardsOfVictim = homesBefore.Values.Count(name => string.Equals(name, victim.Name, StringComparison.Ordinal)),
            AcknowledgedDuringOutage = outage.Acknowledged,
            Takeover = outage.Takeover,
            Groups = ledgers,
        });
        timeline.Event("resent", $"{repeated} acknowledged requests");
        var audited = $"{audit.Totals}; {AtLeast(judged.Lost)} lost, {AtLeast(audit.Repeated)} executed twice";
        timeline.Event("audited", audited);
        var (scalings, created, deleted) = (
            scaled.Sum(group => group.Steps.Count(step => step.IsAcknowledged)), ledgers.Sum(group => group.Created), ledgers.Sum(group => group.Deleted));
        if (groups is not null)
        {
            timeline.Event("scaled", $"{scaled.Count} other groups by {scalings} policy executions; the cloud's ledger shows {created} "
                + $"servers created and {deleted} "
                + $"deleted{(ledgers.All(group => group is { Violation: null, Gap: null }) ? ", as requested for each group" : "")}");
        }

        var saved = recording is null ? null : await recording.SaveAsync(judged.Verdict, audited, cancellation);
        if (saved is not null)
            timeline.Event("saved", $"a replay for the browser: {saved}");
        timeline.Verdict(judged.Verdict, judged.Reason);

        return new DemoReport(
            options.Nodes,
            requests.Count,
            flow.Acknowledged.Count,
            recorded.Count,
            audit.Repeated,
            judged.Lost,
            moves.Count,
            DemoReport.Seconds(outage.Unreachable),
            DemoReport.Seconds(outage.Downed),
            DemoReport.Seconds(outage.Takeover),
            judged.Verdict,
            judged.Reason,
            DemoReport.Seconds(started),
            DemoReport.Seconds(outage.Evidence),
            scaled.Count,
            scalings,
            created,
            deleted)
        {
            ServersRequested = audit.Requested,
            ServersInGroups = audit.Actual,
            ServersInCloud = audit.InCloud,
            Interrupted = interrupted,
            Recording = saved,
        };

        static string AtLeast(int count) => count == 0 ? "0" : $"at least {count}";
    }

    /// <summary>Waits for missing records, so that asynchronous replication is blamed only for those that never arrive.</summary>
    private static async Task<IReadOnlyList<ScalingRequest>> RecordedAsync(NodeProcess witness, int expected, CancellationToken cancellation)
    {
        for (var clock = Stopwatch.StartNew(); ; await Task.Delay(ViewInterval, cancellation))
        {
            try
            {
                var recorded = await witness.Client.EffectsAsync(cancellation, "demo-");
                if (recorded.Count >= expected || clock.Elapsed >= ConvergenceTimeout)
                    return recorded;
            }
            catch (HttpRequestException) when (clock.Elapsed < ConvergenceTimeout)
            {
                // A busy quorum may time out on a long list.
            }
        }
    }

    private async Task<TimeSpan> StartAsync(CancellationToken cancellation)
    {
        if (options.Mutant is not null && !NodeProcess.HasMutants)
            throw new ClusterException("--mutant requires actordist-mutant, which is not in the packages. Run scripts/demo.sh in a source checkout.");
        var spec = ClusterSpec.Of(options.Nodes, options.Profile, freePorts: true, [.. options.Settings]) with
        {
            Cloud = options.Groups > 0 ? CloudSpec.Of(freePort: true, BuildTime) : null,
            Mutant = options.Mutant,
        };
        var from = Clock.Elapsed;
        timeline.Event("started", Names.Of(spec.Nodes.Select(node => node.Name)));
        await timeline.StartingAsync(progress => new ClusterControl(home).StartAllAsync(spec, progress, cancellation));
        var took = Clock.Elapsed - from;
        timeline.Event("up", $"{spec.Nodes.Count} of {spec.Nodes.Count} members Up and ready, {took.TotalSeconds:0.0} s after the first start");
        return took;
    }

    private async Task<NodeProcess> VictimAsync(CancellationToken cancellation)
    {
        if (options.Kill is { } name)
        {
            return home.Node(name);
        }

        var oldest = (await home.Nodes[0].Client.MembersAsync(cancellation)).OldestName;
        return home.Nodes.Last(node => !string.Equals(node.Name, oldest, StringComparison.Ordinal));
    }

    /// <summary>Kills the node and watches until every shard answers again.</summary>
    private async Task<Outage> BreakAsync(
        NodeProcess victim, string uid, IReadOnlyList<NodeProcess> survivors, RequestFlow flow, CancellationToken cancellation)
    {
        var probes = flow.Acknowledged.Keys.ToArray();
        var process = victim.Identity;
        using (await home.LockAsync(cancellation))
            FaultLog.Append(home, "kill", victim.Name);
        var killedAt = Clock.Elapsed;
        await victim.KillAsync(cancellation);
        timeline.Event(killedAt, "killed", $"{victim.Name} (pid {process?.Pid}) by SIGKILL, gone {(Clock.Elapsed - killedAt).TotalMilliseconds:0} ms later");
        flow.Avoid(victim.Client);

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var watch = new MembershipWatch(survivors, victim.Name, uid, Clock, (what, seen) =>
        {
            timeline.Event(seen.At, what, $"{victim.Name}, first seen by {seen.By}, {(seen.At - killedAt).TotalSeconds:0.0} s after the kill");
            if (seen.What.Length > 0)
            {
                timeline.Detail(seen.What);
            }
        });
        var watching = watch.RunAsync(TakeoverTimeout, stop.Token);
        var answered = await FailoverProbe.WaitAsync(
            probes, [.. survivors.Select(survivor => survivor.Client)], TakeoverTimeout, cancellation);
        var takeoverAt = Clock.Elapsed;
        await watching;

        var outage = new Outage(
            process is { IsAlive: false },
            watch.Evidence?.At - killedAt,
            watch.Unreachable?.At - killedAt,
            watch.Downed?.At - killedAt,
            answered ? takeoverAt - killedAt : null,
            flow.Acknowledged.Values.Count(a => a.SentAt >= killedAt && a.At <= takeoverAt));
        timeline.Event(takeoverAt, "answering", answered
            ? $"every shard again, {outage.Takeover!.Value.TotalSeconds:0.0} s after the kill; {outage.Acknowledged} requests were acknowledged meanwhile"
            : $"not every shard within {TakeoverTimeout.TotalSeconds:0} s");
        return outage;
    }

    /// <summary>Returns the node of each shard, after waiting for all regions to answer and any given shards to be allocated.</summary>
    private static async Task<IReadOnlyDictionary<string, string>> HomesAsync(
        NodeProcess witness, IReadOnlyCollection<string>? shards, CancellationToken cancellation)
    {
        IReadOnlyDictionary<string, string> homes = new Dictionary<string, string>(StringComparer.Ordinal);
        await Polling.UntilAsync(
            async token =>
            {
                if (ShardHomes.Of(await witness.Client.ShardsAsync(token)) is not { } seen)
                    return false;
                homes = seen;
                return shards is null || shards.All(seen.ContainsKey);
            },
            ViewTimeout,
            ViewInterval,
            cancellation);
        return homes;
    }

    private void ShowSpread(IReadOnlyDictionary<string, string> homes, RequestFlow flow)
    {
        timeline.Event("spread", $"{flow.Acknowledged.Count} requests on {homes.Count} shards");
        foreach (var node in home.Nodes)
        {
            var shards = homes.Values.Count(name => string.Equals(name, node.Name, StringComparison.Ordinal));
            var requests = flow.Acknowledged.Values.Count(a => string.Equals(a.By, node.Name, StringComparison.Ordinal));
            timeline.Detail($"{node.Name}  {shards,3} shards  {requests,6} requests");
        }
    }

    private async Task ShowGroupsAsync(NodeProcess witness, NodeProcess victim, CancellationToken cancellation)
    {
        var owned = (await witness.Client.ConvergersAsync(cancellation)).Regions
            .Where(region => string.Equals(region.Name, victim.Name, StringComparison.Ordinal))
            .Sum(region => region.Shards.Sum(shard => shard.Entities));
        timeline.Event("groups", $"{options.Groups} more are resized by policies, each sent to several nodes with one key. "
            + $"{victim.Name}, which will be killed, owns {owned} groups in all");
    }

    private async Task<IReadOnlyList<GroupLedger>> LedgersAsync(
        IReadOnlyList<(GroupHandle Group, IReadOnlyList<ScalingStep> Steps)> scaled, CancellationToken cancellation)
    {
        var ledgers = new List<GroupLedger>();
        foreach (var (group, steps) in scaled)
            ledgers.Add(GroupLedger.Judge(group.Name, steps, await home.Cloud!.Client.LedgerAsync(group.Key, cancellation)));
        return ledgers;
    }

    private void ShowMoves(IReadOnlyList<ShardMove> moves, Outage outage, string? coordinator)
    {
        timeline.Event("moved", $"{moves.Count} shards{(outage.Takeover is null ? " so far" : "")}, by the coordinator on {coordinator}");
        foreach (var (to, shards) in moves.GroupBy(move => move.To, StringComparer.Ordinal).OrderBy(group => group.Key, StringComparer.Ordinal)
            .Select(group => (group.Key, group.Select(move => move.ShardId))))
        {
            timeline.Detail($"to {to}: {string.Join(", ", shards)}");
        }
    }

    /// <summary>Submits acknowledged requests once more, and one ID with another body.</summary>
    private static async Task<(int Repeated, IReadOnlyList<string> Wrong)> RepeatAsync(
        IReadOnlyList<ScalingRequest> requests, RequestFlow flow, CancellationToken cancellation)
    {
        ScalingRequest[] acknowledged = [.. requests.Where(request => flow.Acknowledged.ContainsKey(request.RequestId))];
        var step = Math.Max(1, acknowledged.Length / RepeatAtMost);
        ScalingRequest[] sample = [.. acknowledged.Where((_, i) => i % step == 0).Take(RepeatAtMost)];
        var wrong = new List<string>();
        var repeated = 0;
        foreach (var request in sample)
        {
            if (await flow.RepeatAsync(request, cancellation) is { } reply)
            {
                repeated++;
                if (reply.Effect != request)
                {
                    wrong.Add($"{request.RequestId} was acknowledged, but its retry returned {reply.Outcome}: "
                        + $"{reply.Error ?? reply.Effect?.ToString()}");
                }
            }
        }

        if (sample.Length > 0
            && await flow.RepeatAsync(Workload.WithOtherBody(sample[0]), cancellation) is { Outcome: not SubmitOutcome.Refused } taken)
        {
            wrong.Add($"{sample[0].RequestId} was sent again with a different body and returned {taken.Outcome} instead of being rejected");
        }

        return (repeated, wrong);
    }

    private sealed record Outage(
        bool KillObserved, TimeSpan? Evidence, TimeSpan? Unreachable, TimeSpan? Downed, TimeSpan? Takeover, int Acknowledged);
}
