using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Workloads.FailureDetection;

/// <summary>
/// Checks a failure detector and measures its quality. Every live node must suspect every crashed node within a bound (strong
/// completeness), and no live node may be suspected at the end (eventual accuracy).
/// </summary>
/// <param name="detectionBound">Longest time from a crash to its detection, in nanoseconds.</param>
internal sealed class FailureDetectorJudge(long detectionBound)
{
    private const string Property = "failure-detector";
    private const double NanosecondsPerSecond = 1e9;

    /// <summary>Checks an observation period. No node is suspected at the start.</summary>
    /// <param name="nodes">All nodes. Each monitors all others.</param>
    /// <param name="suspicions">The changes in suspicion.</param>
    /// <param name="crashes">At most one crash per node.</param>
    /// <param name="start">The start time, in nanoseconds.</param>
    /// <param name="end">The end time, in nanoseconds.</param>
    public FailureDetectorResult Judge(
        IReadOnlyList<string> nodes, IReadOnlyList<Suspicion> suspicions, IReadOnlyList<Crash> crashes, long start, long end)
    {
        ArgumentNullException.ThrowIfNull(nodes);
        ArgumentNullException.ThrowIfNull(suspicions);
        ArgumentNullException.ThrowIfNull(crashes);
        var size = new HistorySize(suspicions.Count, 0);
        var crashOf = crashes.ToDictionary(crash => crash.Target, crash => crash.Time, StringComparer.Ordinal);
        var detections = new List<long>();
        var mistakes = new List<long>();
        var alive = 0.0;
        var wronged = 0.0;
        Judgement? violation = null;
        foreach (var monitor in nodes)
        {
            var until = crashOf.GetValueOrDefault(monitor, end);
            foreach (var target in nodes.Where(node => !string.Equals(node, monitor, StringComparison.Ordinal)))
            {
                var crash = crashOf.TryGetValue(target, out var time) && time < until ? time : (long?)null;
                var changes = suspicions
                    .Where(each => string.Equals(each.Monitor, monitor, StringComparison.Ordinal)
                        && string.Equals(each.Target, target, StringComparison.Ordinal) && each.Time <= until)
                    .OrderBy(each => each.Time).ToArray();
                alive += (crash ?? until) - start;
                long? since = null;
                foreach (var change in changes)
                {
                    if (change.IsSuspected && since is null)
                        since = change.Time;
                    else if (!change.IsSuspected && since is { } began)
                    {
                        wronged += AddMistake(began, change.Time, crash);
                        since = null;
                    }
                }

                if (crash is { } at)
                {
                    if (since is { } suspected && suspected < at)
                        wronged += AddMistake(suspected, at, crash);
                    if (since is { } detected && detected - at <= detectionBound)
                        detections.Add(Math.Max(0, detected - at));
                    else if (until - at > detectionBound)
                        violation ??= Missed(monitor, target, at, since, size);
                }
                else if (since is { } wrong)
                {
                    wronged += AddMistake(wrong, until, crash);
                    if (until == end)
                        violation ??= Wronged(monitor, target, wrong, size);
                }
            }
        }

        var judgement = violation ?? (detections.Count == 0
            ? Judgement.Undecided(Property, UnknownReason.NothingTested, "Undecided: no crash could have been detected.", size)
            : Judgement.Held(
                Property,
                $"{detections.Count} detections, the slowest after {detections.Max()} ns, and {mistakes.Count} false suspicions.",
                size));
        return new FailureDetectorResult(
            judgement, detections, mistakes, alive > 0 ? mistakes.Count / (alive / NanosecondsPerSecond) : 0, alive > 0 ? 1 - (wronged / alive) : 1);

        long AddMistake(long from, long to, long? crash)
        {
            var lasted = Math.Min(to, crash ?? to) - from;
            if (lasted <= 0)
                return 0;
            mistakes.Add(lasted);
            return lasted;
        }
    }

    private Judgement Missed(string monitor, string target, long crash, long? detected, HistorySize size) => Judgement.Violated(
        Property,
        "incomplete",
        $"{monitor} {(detected is { } at ? $"suspected {target} only at {at}" : $"never suspected {target}")}, but {target} had crashed at "
        + $"{crash}; the bound is {detectionBound} ns.",
        [new WitnessOperation(-1, crash, crash, $"{target} crashed")],
        size);

    private static Judgement Wronged(string monitor, string target, long since, HistorySize size) => Judgement.Violated(
        Property,
        "inaccurate",
        $"{monitor} suspected {target} from {since} to the end, but {target} was alive.",
        [new WitnessOperation(-1, since, null, $"{monitor} suspected {target}")],
        size);
}

/// <summary>A monitor started or stopped suspecting a target node. The time is in nanoseconds.</summary>
internal sealed record Suspicion(string Monitor, string Target, long Time, bool IsSuspected);

/// <summary>A node's crash, as observed externally.</summary>
/// <param name="Target">The node.</param>
/// <param name="Time">When its process was seen to be gone, in nanoseconds.</param>
internal sealed record Crash(string Target, long Time);

/// <summary>The quality of service of a failure detector (Chen, Toueg and Aguilera, IEEE Transactions on Computers 2002).</summary>
/// <param name="Judgement">Completeness and accuracy.</param>
/// <param name="DetectionTimes">T_D: from each crash to the final suspicion of each monitor, in nanoseconds.</param>
/// <param name="MistakeDurations">T_M: how long each suspicion of a live node lasted, in nanoseconds.</param>
/// <param name="MistakeRate">lambda_M: mistakes a second, over all pairs and their time with a live target.</param>
/// <param name="QueryAccuracy">P_A: the part of the time with a live target in which it was trusted, 0 to 1.</param>
internal sealed record FailureDetectorResult(
    Judgement Judgement,
    IReadOnlyList<long> DetectionTimes,
    IReadOnlyList<long> MistakeDurations,
    double MistakeRate,
    double QueryAccuracy);
