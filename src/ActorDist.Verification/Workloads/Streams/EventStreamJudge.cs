using System.Runtime.InteropServices;
using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Workloads.Streams;

/// <summary>
/// Checks an event stream. Across reconnections, each watcher must receive every event once and in source order, or be told of a gap.
/// Events before the first one that it received from a source are exempt.
/// </summary>
internal sealed class EventStreamJudge
{
    private const string Property = "complete-stream";

    /// <summary>Checks the watchers' streams.</summary>
    /// <param name="happened">The events known to have occurred before the last watcher stopped.</param>
    /// <param name="streams">The messages that each watcher received.</param>
    public Judgement Judge(IReadOnlyCollection<StreamPlace> happened, IReadOnlyList<WatchedStream> streams)
    {
        ArgumentNullException.ThrowIfNull(happened);
        ArgumentNullException.ThrowIfNull(streams);
        var size = new HistorySize(streams.Sum(stream => stream.Told.Count), 0);
        var gaps = 0;
        foreach (var stream in streams)
        {
            var (first, last, seen) = (new Dictionary<string, StreamPlace>(StringComparer.Ordinal), new Dictionary<string, ToldEvent>(StringComparer.Ordinal), new HashSet<StreamPlace>());
            var said = stream.Told.OfType<ToldGap>().ToArray();
            foreach (var told in stream.Told.OfType<ToldEvent>())
            {
                if (!seen.Add(told.Place))
                    return Violated("repeated", $"{stream.Watcher} received {told.Place} twice", [told], size);
                if (last.TryGetValue(told.Place.Source, out var before) && IsOutOfOrder(before.Place, told.Place, said))
                    return Violated("out-of-order", $"{stream.Watcher} received {told.Place} after {before.Place}", [before, told], size);
                first.TryAdd(told.Place.Source, told.Place);
                last[told.Place.Source] = told;
            }

            gaps += said.Length;
            foreach (var place in happened)
            {
                if (seen.Contains(place) || (first.TryGetValue(place.Source, out var begin) && begin.IsAfter(place)) || said.Any(gap => gap.Covers(place)))
                    continue;
                ToldEvent[] near = last.TryGetValue(place.Source, out var end) ? [end] : [];
                return Violated("lost", $"{stream.Watcher} missed {place}, and no gap was reported", near, size);
            }
        }

        return happened.Count == 0 || streams.Count == 0 || streams.Any(stream => stream.Told.Count == 0)
            ? Judgement.Undecided(
                Property,
                UnknownReason.NothingTested,
                "Undecided: a watcher received nothing, or no event is known to have happened.",
                size)
            : Judgement.Held(
                Property,
                $"{streams.Count} watchers received {size.Operations - gaps} events, each once and in order, with {gaps} reported gaps.",
                size);
    }

    /// <summary>A source may restart with a lower incarnation, if a gap says so.</summary>
    private static bool IsOutOfOrder(StreamPlace last, StreamPlace next, ToldGap[] gaps) =>
        last.IsAfter(next) && (last.Start == next.Start || !gaps.Any(gap => gap.After == last && gap.Before == next));

    private static Judgement Violated(string anomaly, string sentence, ToldEvent[] told, HistorySize size) => Judgement.Violated(
        Property, anomaly, sentence + ".", [.. told.Select(each => new WitnessOperation(0, each.Time, each.Time, $"told {each.Place}"))], size);
}

/// <summary>An event's position in its source's stream.</summary>
/// <param name="Source">The event's source.</param>
/// <param name="Start">The source's incarnation, which changes with each restart.</param>
/// <param name="Number">The sequence number within that incarnation, from 1.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct StreamPlace(string Source, long Start, long Number)
{
    /// <summary>Whether this position follows another position from the same source.</summary>
    public bool IsAfter(StreamPlace other) => (Start, Number).CompareTo((other.Start, other.Number)) > 0;

    /// <inheritdoc/>
    public override string ToString() => $"{Source}.{Start}.{Number}";
}

/// <summary>The messages that one watcher received over all of its connections, in order.</summary>
internal sealed record WatchedStream(string Watcher, IReadOnlyList<Told> Told);

/// <summary>A message received by a watcher, with its time in nanoseconds.</summary>
internal abstract record Told(long Time);

/// <summary>A received event, identified by its position.</summary>
internal sealed record ToldEvent(long Time, StreamPlace Place) : Told(Time);

/// <summary>A notice that events may be missing.</summary>
/// <param name="Time">When it was received.</param>
/// <param name="After">The last event before the gap, or null if the gap has no lower bound.</param>
/// <param name="Before">The first event after the gap, or null if the gap covers the rest of the incarnation.</param>
internal sealed record ToldGap(long Time, StreamPlace? After, StreamPlace? Before) : Told(Time)
{
    /// <summary>Whether a position lies in the gap.</summary>
    public bool Covers(StreamPlace place) =>
        string.Equals((After ?? Before)?.Source, place.Source, StringComparison.Ordinal)
        && (After is not { } after || place.IsAfter(after) || (place.Start == Before?.Start && place.Start < after.Start))
        && (Before is { } before
            ? before.IsAfter(place) || (place.Start == After?.Start && place.Start > before.Start)
            : place.Start == After?.Start);
}
