using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Workloads.Streams;

/// <summary>
/// Checks a stream of latest states, which may skip intermediate ones. Across reconnections, a watcher must not receive a state twice in a
/// row, must not go back past an acknowledged state without a warning, and must end with the newest.
/// </summary>
internal sealed class StateStreamJudge
{
    private const string Property = "newest-state";

    /// <summary>Checks the watchers' streams.</summary>
    /// <param name="acknowledged">The states acknowledged before the watchers were last read. Higher numbers are newer.</param>
    /// <param name="streams">The states that each watcher received.</param>
    public Judgement Judge(IReadOnlyCollection<long> acknowledged, IReadOnlyList<WatchedStates> streams)
    {
        ArgumentNullException.ThrowIfNull(acknowledged);
        ArgumentNullException.ThrowIfNull(streams);
        var size = new HistorySize(streams.Sum(stream => stream.Shown.Count), 0);
        var sure = acknowledged.Order().ToArray();
        foreach (var stream in streams)
        {
            ShownState? last = null;
            foreach (var shown in stream.Shown)
            {
                if (last is not null && last.State == shown.State)
                    return Violated("repeated", $"{stream.Watcher} received state {shown.State} twice in a row", [last, shown], size);
                if (last is not null && !shown.MayBeOlder && shown.State < NewestUntil(last.State))
                {
                    return Violated(
                        "went-back", $"{stream.Watcher} went back to state {shown.State} after {last.State}, although "
                            + $"{NewestUntil(last.State)} was acknowledged",
                        [last, shown], size);
                }

                last = shown;
            }

            if (last is not null && sure.Length > 0 && last.State < sure[^1])
                return Violated(
                    "behind", $"{stream.Watcher} ended at state {last.State}, although {sure[^1]} was acknowledged", [last], size);
        }

        return sure.Length == 0 || streams.Count == 0 || streams.Any(stream => stream.Shown.Count == 0)
            ? Judgement.Undecided(
                Property, UnknownReason.NothingTested, "Undecided: a watcher received nothing, or no write was acknowledged.", size)
            : Judgement.Held(
                Property, $"{streams.Count} watchers received {size.Operations} states of {sure.Length} acknowledged ones. None went "
                    + "backwards, and all ended at the newest state.", size);

        // Finds the newest acknowledged state at or before the given one.
        long NewestUntil(long state)
        {
            var index = Array.BinarySearch(sure, state);
            index = index >= 0 ? index : ~index - 1;
            return index >= 0 ? sure[index] : long.MinValue;
        }
    }

    private static Judgement Violated(string anomaly, string sentence, ShownState[] shown, HistorySize size) => Judgement.Violated(
        Property, anomaly, sentence + ".", [.. shown.Select(each => new WitnessOperation(
            0, each.Time, each.Time, $"received state {each.State}"))], size);
}

/// <summary>The states that one watcher received over all of its connections, in order.</summary>
internal sealed record WatchedStates(string Watcher, IReadOnlyList<ShownState> Shown);

/// <summary>A state delivered to a watcher.</summary>
/// <param name="Time">The delivery time in nanoseconds.</param>
/// <param name="State">The state's number.</param>
/// <param name="MayBeOlder">Whether the delivery was flagged as possibly older than the previous one.</param>
internal sealed record ShownState(long Time, long State, bool MayBeOlder = false);
