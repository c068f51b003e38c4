using ActorDist.Cluster.Faults.Links;
using ActorDist.Harness.Runs;
using ActorDist.Lab.AppChecks;
using ActorDist.Testbed.Processes;
using Drawing = ActorDist.Harness.Runs.FaultShape;
using FaultShape = ActorDist.Cluster.Faults.Links.FaultShape;

namespace ActorDist.AppTest.Runs;

/// <summary>Injects one fault under a burst of writes, and ends it. It leaves the nodes that have ended to the caller.</summary>
internal sealed class FaultInjector(
    IBreakableCluster cluster, CheckClient client, TestLoad load, TestLog log, CancellationToken cancellation)
{
    private const int SmallBurst = 12;
    private const int LargeBurst = 30;

    private static readonly TimeSpan Spacing = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Akka's default resolver downs a node after about 25 s, and its shards move 20 s later.</summary>
    private static readonly TimeSpan RemovalTimeout = TimeSpan.FromSeconds(60);

    private static readonly LinkRule SlowRule = LinkRule.Slow("50ms", "20ms", rate: null, loss: null);

    /// <summary>Returns the fault's record. It has no evidence if the fault had no visible effect.</summary>
    public async Task<RunFault> InjectAsync(PlannedFault fault)
    {
        var from = log.Now;
        var duration = TimeSpan.FromSeconds(2.5 + (1.5 * new Random(fault.Seed).NextDouble()));
        var evidence = await (fault.Kind switch
        {
            FaultKind.Kill => KillAsync(fault, duration / 2),
            FaultKind.Stop => StopAsync(fault.Node),
            FaultKind.Pause => PauseAsync(fault.Node, duration),
            FaultKind.Slow => SlowAsync(duration),
            FaultKind.Cut => CutAsync(fault, duration),
            FaultKind.Partition => PartitionAsync(fault.Node, duration),
            FaultKind.Isolate => IsolateAsync(fault.Node),
            FaultKind.Database => BreakDatabaseAsync(fault, duration),
            _ => KillAllAsync(fault.Node),
        });

        var name = FaultSchedule.NameOf(fault.Kind);
        var what = fault.Kind is FaultKind.Slow or FaultKind.Blackout ? name : $"{name} {fault.Node}";
        return new RunFault(what, from, log.Now, evidence is null ? [] : [evidence], NotMade: null) { Shape = DrawingOf(fault) };
    }

    private static IReadOnlyList<LinkFault> Between(string node, string peer, LinkRule rule) =>
        [new(new Link(node, peer), rule), new(new Link(peer, node), rule)];

    private IReadOnlyList<LinkFault> Around(string node, LinkRule rule) =>
        [.. OthersThan(node).SelectMany(peer => Between(node, peer, rule))];

    private List<string> OthersThan(string node) => [.. cluster.Members.Except([node], StringComparer.Ordinal)];

    private Drawing? DrawingOf(PlannedFault fault) => fault.Kind switch
    {
        FaultKind.Kill => new Drawing("dead", [fault.Node]),
        FaultKind.Stop => new Drawing("stopped", [fault.Node]),
        FaultKind.Blackout => new Drawing("dead", [.. cluster.Nodes.Select(node => node.Name)]),
        FaultKind.Pause => new Drawing("paused", [fault.Node]),
        FaultKind.Cut => Drawing.OfLinks("cut", [(fault.Node, fault.Peer), (fault.Peer, fault.Node)]),
        FaultKind.Partition or FaultKind.Isolate =>
            Drawing.OfLinks("cut", Around(fault.Node, LinkRule.Cut).Select(each => (each.Link.From, each.Link.To))),
        _ => null,
    };

    /// <summary>Slow links keep a write in each step for longer. With a cut link, two messages that leave together can part.</summary>
    private async Task<string?> KillAsync(PlannedFault fault, TimeSpan downtime)
    {
        var variant = cluster.Members.Count > 1 && cluster.Members.Contains(fault.Node, StringComparer.Ordinal) ? fault.Variant : 0;
        if (variant > 0)
        {
            await cluster.BreakAsync(new FaultShape.Slow(SlowRule, From: null, To: null, OneWay: false).On(cluster.Members));
            log.Fault("the links between the nodes became slow");
        }

        // Without slow links, these writes end before the kill. They start the entities, so that the aimed ones are answered at once.
        var burst = await load.BurstAsync(variant > 0 ? LargeBurst : SmallBurst, Spacing);
        if (variant == 0)
            await Task.WhenAny(Task.WhenAll(burst), Task.Delay(downtime, cancellation));
        if (variant > 1)
        {
            await cluster.BreakAsync(Between(fault.Node, fault.Peer, LinkRule.Cut));
            log.Fault($"the link between {fault.Node} and {fault.Peer} was cut");
            await load.BurstAsync(LargeBurst, Spacing);
        }

        await load.AfterReplyOfAsync(fault.Node, () => KillNowAsync(fault.Node));
        await Task.Delay(downtime, cancellation);
        await cluster.HealAsync();
        return $"{fault.Node} ended";
    }

    private Task KillNowAsync(string node)
    {
        var killing = cluster.KillAsync(node);
        log.Fault($"{node} was killed");
        return killing;
    }

    private async Task<string?> KillAllAsync(string first)
    {
        await load.BurstAsync(SmallBurst, Spacing);
        await load.AfterReplyOfAsync(first, () => Task.WhenAll(cluster.Nodes.Select(node => KillNowAsync(node.Name))));
        return "all nodes ended";
    }

    private async Task<string?> StopAsync(string node)
    {
        await load.BurstAsync(SmallBurst, Spacing);
        log.Fault($"{node} was told to stop");
        await Task.WhenAll(cluster.StopAsync(node), load.BurstAsync(LargeBurst, 5 * Spacing));
        return $"{node} ended";
    }

    private async Task<string?> PauseAsync(string node, TimeSpan duration)
    {
        await load.BurstAsync(SmallBurst, Spacing);
        await cluster.PauseAsync(node);
        log.Fault($"{node} was paused");
        await HoldAsync(duration);
        await cluster.ResumeAsync(node);
        log.Repair($"{node} resumed");
        await load.BurstAsync(SmallBurst, Spacing);
        return $"{node} was stopped by a signal";
    }

    private async Task<string?> SlowAsync(TimeSpan duration)
    {
        var rule = LinkRule.Slow("150ms", "100ms", rate: null, loss: null);
        await cluster.BreakAsync(new FaultShape.Slow(rule, From: null, To: null, OneWay: false).On(cluster.Members));
        log.Fault("the links between the nodes became slow");
        await HoldAsync(duration);
        return await HealAsync();
    }

    private async Task<string?> CutAsync(PlannedFault fault, TimeSpan duration)
    {
        await load.BurstAsync(SmallBurst, Spacing);
        await cluster.BreakAsync(Between(fault.Node, fault.Peer, LinkRule.Cut));
        log.Fault($"the link between {fault.Node} and {fault.Peer} was cut");
        await HoldAsync(duration);
        return await HealAsync();
    }

    private async Task<string?> PartitionAsync(string node, TimeSpan duration)
    {
        await CutOffAsync(node);
        var from = log.Now;
        await HoldAsync(duration);
        if (client.Definition.Plan.Available)
            RequireAnswers(node, from);
        return await HealAsync();
    }

    /// <summary>Both sides get writes before and after the failover, because a split brain shows only if both act.</summary>
    private async Task<string?> IsolateAsync(string node)
    {
        await CutOffAsync(node);
        await load.BurstAsync(SmallBurst, Spacing);
        var others = OthersThan(node);
        if (await Polling.UntilAsync(_ => IsRemovedAsync(), RemovalTimeout, PollInterval, cancellation))
        {
            log.Add("cluster", $"the other nodes have removed {node}");
            var majority = client.Nodes.Where(each => others.Contains(each.Name, StringComparer.Ordinal)).Take(1).ToList();
            var recent = client.History.Keys.TakeLast(CheckHistory.ActiveKeys).ToList();
            await Polling.UntilAsync(_ => AnswersAsync(recent, majority), RemovalTimeout, PollInterval, cancellation);
        }

        await HoldAsync(TimeSpan.FromSeconds(2));
        return await HealAsync();

        async Task<bool> IsRemovedAsync() =>
            await cluster.SightOfAsync(others[0]) is not { } sight || !sight.Listed.Contains(node, StringComparer.Ordinal);
    }

    private async Task<string?> BreakDatabaseAsync(PlannedFault fault, TimeSpan duration)
    {
        var failures = await FailDatabaseRequestsAsync(duration / 2);
        var link = new Link(fault.Node, cluster.Dependencies[fault.Seed % cluster.Dependencies.Count]);
        await cluster.BreakAsync([new LinkFault(link, SlowRule)]);
        await load.BurstAsync(SmallBurst, Spacing);
        await load.AfterReplyOfAsync(fault.Node, () => cluster.BreakAsync([new LinkFault(link, LinkRule.Cut)]));
        log.Fault($"{link.From} lost its link to {link.To}");

        // It must outlast the driver's timeout, or every request would only be late.
        await HoldAsync(3 * duration);
        return await HealAsync() ?? failures;
    }

    /// <summary>Behind a cut link, an error comes after the client has given up. These come while it still waits for its answer.</summary>
    private async Task<string?> FailDatabaseRequestsAsync(TimeSpan duration)
    {
        if (!cluster.TryFailDatabaseRequests())
            return null;

        log.Fault("the database began to fail some requests");
        await HoldAsync(duration);
        var evidence = await cluster.HealAsync();
        log.Repair("the database worked again");
        return evidence;
    }

    private async Task<bool> AnswersAsync(List<CheckedKey> keys, List<NodeSpec> nodes)
    {
        var results = await Task.WhenAll(keys.SelectMany(key => nodes.Select(node => client.ReadAsync(key, node))));
        return Array.TrueForAll(results, result => result.Read is not null || result.Answer is null);
    }

    private async Task CutOffAsync(string node)
    {
        await load.BurstAsync(SmallBurst, Spacing);
        await cluster.BreakAsync(Around(node, LinkRule.Cut));
        log.Fault($"{node} was cut off from the others");
    }

    private async Task HoldAsync(TimeSpan duration)
    {
        var waiting = Task.Delay(duration, cancellation);
        await load.BurstAsync(LargeBurst, 3 * Spacing);
        await waiting;
    }

    private async Task<string?> HealAsync()
    {
        var evidence = await cluster.HealAsync();
        log.Repair("the links were healed");
        return evidence;
    }

    private void RequireAnswers(string cutOff, double from)
    {
        var writes = client.History.Keys.SelectMany(key => key.Writes).Where(write => write.From > from).ToList();
        var attempts = writes.SelectMany(write => write.Attempts)
            .Where(each => !string.Equals(each.Node, cutOff, StringComparison.Ordinal));
        if (cluster.Members.Count < 3 || attempts.Any(attempt => attempt.IsAcknowledged))
            return;

        var others = string.Join(" and ", OthersThan(cutOff));
        throw new TestEndedException(new Violation(
            ViolationKind.Unavailable,
            $"No write was acknowledged while {cutOff} was cut off, although {others} could reach a majority.",
            [new RunEvent(log.Now, "clients", $"{others} had acknowledged none of the {writes.Count} writes since then")]));
    }
}
