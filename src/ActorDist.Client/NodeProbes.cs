using System.Collections.Concurrent;
using System.Diagnostics;

namespace ActorDist.Client;

/// <summary>
/// Asks addresses whether they can serve, and records the result in <see cref="KnownNodes"/>. One probe tells a sick node from a busy one,
/// notices its recovery, and admits a discovered address.
/// </summary>
internal sealed class NodeProbes(Attempts attempts, KnownNodes nodes)
{
    /// <summary>Most calls are answered sooner, and so cause no probe.</summary>
    private static readonly TimeSpan FirstProbeAfter = TimeSpan.FromMilliseconds(200);

    /// <summary>A node gets 0.6 s, counted in steps. If this program is paused or short of CPU time, the steps take longer.</summary>
    private const int Steps = 12;

    /// <summary>A busy node's second probe gets 0.4 s. More would leave another node no time to answer within 1.5 s of a fault.</summary>
    private const int SecondProbeSteps = 8;

    /// <summary>A probe or ping is late after 0.2 s.</summary>
    private const int LateSteps = 4;

    /// <summary>Another node is clearly faster if it answers a ping in half that time.</summary>
    private const int PromptSteps = 2;

    /// <summary>The time between the probes of a node with waiting calls. It is constant, because a fault may begin at any time.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(400);

    /// <summary>Every probe of an overloaded node is late, so not each of them may cause a ping.</summary>
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(50);

    /// <summary>An answer that comes after the steps still ends the avoidance of its node.</summary>
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Keeps many waiting calls from causing as many probes.</summary>
    private static readonly TimeSpan ReuseFor = TimeSpan.FromMilliseconds(100);

    /// <summary>A node that takes this long to answer a probe is busy. An idle one takes a few milliseconds.</summary>
    private static readonly TimeSpan LateAnswer = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan BusyFor = TimeSpan.FromSeconds(5);

    private readonly Dictionary<Uri, Check> _checks = [];
    private readonly ConcurrentDictionary<Uri, long> _probeWasLateAt = new();
    private readonly ConcurrentDictionary<Uri, long> _answeredAt = new();
    private readonly ConcurrentDictionary<Uri, long> _pingedAt = new();

    /// <summary>The nodes that are much slower to reach than another. They answer calls, so only a prompt probe restores them.</summary>
    private readonly ConcurrentDictionary<Uri, bool> _outpaced = new();

    private readonly Lock _lock = new();

    private enum ProbeResult
    {
        Recorded,
        NeedsSecondProbe,
    }

    /// <summary>Records the reply to a call.</summary>
    public void Learn(Uri node, Call call, Reply reply)
    {
        if (reply.Outcome != Outcome.Decided)
            return;

        _answeredAt[node] = Stopwatch.GetTimestamp();
        if (!reply.AdvisesAnotherNode)
            RestoreUnlessOutpaced(node);
        else if (!call.IsLocal)
            nodes.Avoid(node);
    }

    /// <summary>Probes avoided and newly discovered addresses in the background. Calls drive it, so an idle client is silent.</summary>
    public void CheckUnused()
    {
        foreach (var node in nodes.TakeDueProbes(Environment.TickCount64))
            _ = CheckAsync(node);
    }

    /// <summary>Checks a node if a new attempt on it stays unanswered.</summary>
    /// <returns>Completes after the check, or as soon as the attempt has ended.</returns>
    public async Task CheckIfLateAsync(Uri node, Task attempt)
    {
        await attempt.WaitAsync(FirstProbeAfter).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!attempt.IsCompleted)
            await Task.WhenAny(attempt, CheckAsync(node));
    }

    /// <summary>Joins a node's next check. All its waiting calls share one schedule, so a long queue causes few probes.</summary>
    /// <returns>Completes after the check, or as soon as the attempt has ended or a hedge may have become possible.</returns>
    public async Task CheckAgainAsync(Uri node, Task attempt)
    {
        // While no quorum answers, every node is avoided, and the call has no node to hedge to.
        var news = nodes.IsAvoided(node) ? Task.WhenAny(attempt, nodes.NextRestore) : attempt;
        var previous = LatestCheck(node);
        await news.WaitAsync(TimeUntilCheckAfter(previous)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (news.IsCompleted)
            return;

        // If another call has started a check meanwhile, this call adopts that one and its schedule.
        var verdict = LatestCheck(node) is { } latest && latest != previous ? latest.Verdict : CheckAsync(node);
        await Task.WhenAny(news, verdict);
    }

    /// <summary>Completes once the node has passed or failed. Concurrent callers share a probe.</summary>
    public Task CheckAsync(Uri node)
    {
        lock (_lock)
        {
            var last = _checks.GetValueOrDefault(node);
            if (last is not null && (!last.Verdict.IsCompleted || Stopwatch.GetElapsedTime(last.StartedAt) < ReuseFor))
                return last.Verdict;

            var check = new Check(DecideAsync(node), Stopwatch.GetTimestamp());
            _checks[node] = check;
            return check.Verdict;
        }
    }

    private static async Task<bool> EndsWithinAsync(Task probe, int steps)
    {
        for (var step = 0; step < steps && !probe.IsCompleted; step++)
            await probe.WaitAsync(Step).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        return probe.IsCompleted;
    }

    private static TimeSpan TimeUntilCheckAfter(Check? previous)
    {
        var elapsed = previous is null ? CheckInterval : Stopwatch.GetElapsedTime(previous.StartedAt);
        return elapsed < CheckInterval ? CheckInterval - elapsed : TimeSpan.Zero;
    }

    private Check? LatestCheck(Uri node)
    {
        lock (_lock)
            return _checks.GetValueOrDefault(node);
    }

    /// <summary>
    /// A busy node's quorum read is sometimes a little late, so it gets a second probe. Otherwise its whole queue would be hedged at once,
    /// to nodes that are just as busy.
    /// </summary>
    private async Task DecideAsync(Uri node)
    {
        var lastAnswer = _answeredAt.GetValueOrDefault(node);
        var excusesLateRead = IsBusy(node) && !nodes.IsAvoided(node);
        var probe = ProbeAsync(node, lastAnswer, excusesLateRead);
        var endsInTime = EndsWithinAsync(probe, Steps);
        if (!await EndsWithinAsync(probe, LateSteps) && await IsOutpacedAsync(node))
        {
            _outpaced[node] = true;
            nodes.Avoid(node);
            return;
        }

        if (!await endsInTime)
        {
            AvoidIfSilentSince(node, lastAnswer);
            _ = AvoidIfInconclusiveAsync(node, probe);
            return;
        }

        var result = await probe;
        if (result == ProbeResult.Recorded)
            return;

        var secondProbe = ProbeAsync(node, lastAnswer, excusesLateRead: false);
        if (!await EndsWithinAsync(secondProbe, SecondProbeSteps))
            nodes.Avoid(node);
    }

    /// <summary>Pings a node, and another if it is late. Probes would not do, because an overloaded cluster delays quorum reads.</summary>
    private async Task<bool> IsOutpacedAsync(Uri node)
    {
        var usable = nodes.InPreferredOrder.Where(each => !nodes.IsAvoided(each)).ToList();
        if (!usable.Remove(node) || usable.Count == 0)
            return false;
        if (_pingedAt.TryGetValue(node, out var last) && Stopwatch.GetElapsedTime(last) < PingInterval)
            return false;

        _pingedAt[node] = Stopwatch.GetTimestamp();
        var own = PingAsync(node);
        if (await EndsWithinAsync(own, LateSteps))
            return false;

        var other = PingAsync(usable[0]);
        return await EndsWithinAsync(other, PromptSteps) && await other;
    }

    private async Task<bool> PingAsync(Uri node)
    {
        try
        {
            return await attempts.PingAsync(node, RequestTimeout);
        }
        catch (ObjectDisposedException)
        {
            // The program has disposed of the client.
            return false;
        }
    }

    /// <summary>An overdue probe leaves no time for a second one, so its report of a missing quorum counts.</summary>
    private async Task AvoidIfInconclusiveAsync(Uri node, Task<ProbeResult> overdueProbe)
    {
        if (await overdueProbe == ProbeResult.NeedsSecondProbe)
            nodes.Avoid(node);
    }

    private bool IsBusy(Uri node) => _probeWasLateAt.TryGetValue(node, out var lateAt) && Stopwatch.GetElapsedTime(lateAt) < BusyFor;

    private async Task<ProbeResult> ProbeAsync(Uri node, long lastAnswer, bool excusesLateRead)
    {
        try
        {
            var sentAt = Stopwatch.GetTimestamp();
            var reply = await attempts.ProbeAsync(node, RequestTimeout);
            var isAnswered = reply.Status is > 0 and < 500;
            if (isAnswered)
                RecordPace(node, Stopwatch.GetElapsedTime(sentAt));

            if (!isAnswered)
                AvoidIfSilentSince(node, lastAnswer);
            else if (reply.LacksQuorum && excusesLateRead)
                return ProbeResult.NeedsSecondProbe;
            else if (reply.AdvisesAnotherNode)
                nodes.Avoid(node);
            else
                RestoreUnlessOutpaced(node);
        }
        catch (ObjectDisposedException)
        {
            // The program has disposed of the client, so there is no later call to redirect.
        }

        return ProbeResult.Recorded;
    }

    private void RecordPace(Uri node, TimeSpan probeTime)
    {
        if (probeTime >= LateAnswer)
            _probeWasLateAt[node] = Stopwatch.GetTimestamp();
        else
            _outpaced.TryRemove(node, out _);
    }

    private void RestoreUnlessOutpaced(Uri node)
    {
        if (!_outpaced.ContainsKey(node))
            nodes.Restore(node);
    }

    /// <summary>A node that answers other calls is only busy, and a second attempt would add to the load.</summary>
    private void AvoidIfSilentSince(Uri node, long lastAnswer)
    {
        if (_answeredAt.GetValueOrDefault(node) == lastAnswer)
            nodes.Avoid(node);
    }

    private sealed record Check(Task Verdict, long StartedAt);
}
