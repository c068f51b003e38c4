using System.Runtime.InteropServices;
using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Workloads.Streams;

/// <summary>
/// A stream that tells all that happens: whoever watches, over however many connections, is told each thing once, in the order of its source, and
/// where something is missing. What happened before a watcher was told the first thing of a source it was not promised.
/// </summary>
public sealed class EventStreamJudge
{
    private const string Property = "complete-stream";

    /// <summary>Judges what watchers were told.</summary>
    /// <param name="happened">What certainly happened until the last of them stopped.</param>
    /// <param name="streams">What each was told.</param>
    public Judgement Judge(IReadOnlyCollection<StreamPlace> happened, IReadOnlyList<WatchedStream> streams)
    {
        ArgumentNullException.ThrowIfNull(happened);
        ArgumentNullException.ThrowIfNull(streams);
        var size = new HistorySize(streams.Sum(stream => stream.Told.Count), 0);
        var gaps = 0;
        foreach (var stream in streams)
        {
            var (first, last, seen) = (new Dictionary<string, StreamPlace>(StringComparer.Ordinal), new Dictionary<string, ToldEvent>(StringComparer.Ordinal), new HashSet<StreamPlace>());
            foreach (var told in stream.Told.OfType<ToldEvent>())
            {
                if (!seen.Add(told.Place))
                    return Violated("repeated", $"{stream.Watcher} received {told.Place} twice", [told], size);
                if (last.TryGetValue(told.Place.Source, out var before) && before.Place.IsAfter(told.Place))
                    return Violated("out-of-order", $"{stream.Watcher} received {told.Place} after {before.Place}", [before, told], size);
                first.TryAdd(told.Place.Source, told.Place);
                last[told.Place.Source] = told;
            }

            var said = stream.Told.OfType<ToldGap>().ToArray();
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

    private static Judgement Violated(string anomaly, string sentence, ToldEvent[] told, HistorySize size) => Judgement.Violated(
        Property, anomaly, sentence + ".", [.. told.Select(each => new WitnessOperation(0, each.Time, each.Time, $"told {each.Place}"))], size);
}

/// <summary>Where something that happened stands among all that its source tells.</summary>
/// <param name="Source">Who tells it.</param>
/// <param name="Start">Which start of the source; later ones have higher numbers.</param>
/// <param name="Number">1, 2 ... of that start.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct StreamPlace(string Source, long Start, long Number)
{
    /// <summary>Whether it comes after another place of the same source.</summary>
    public bool IsAfter(StreamPlace other) => (Start, Number).CompareTo((other.Start, other.Number)) > 0;

    /// <inheritdoc/>
    public override string ToString() => $"{Source}.{Start}.{Number}";
}

/// <summary>What a watcher was told over all its connections, in the order in which it heard it.</summary>
/// <param name="Watcher">Its name.</param>
/// <param name="Told">What it was told.</param>
public sealed record WatchedStream(string Watcher, IReadOnlyList<Told> Told);

/// <summary>Something that a watcher was told.</summary>
/// <param name="Time">When, in nanoseconds.</param>
public abstract record Told(long Time);

/// <summary>Something happened.</summary>
/// <param name="Time">When it was told.</param>
/// <param name="Place">What.</param>
public sealed record ToldEvent(long Time, StreamPlace Place) : Told(Time);

/// <summary>Something is missing, or may be.</summary>
/// <param name="Time">When it was told.</param>
/// <param name="After">The last thing before the gap; null for all that comes before its end.</param>
/// <param name="Before">The first thing behind it; null for all that the same start of the source told later.</param>
public sealed record ToldGap(long Time, StreamPlace? After, StreamPlace? Before) : Told(Time)
{
    /// <summary>Whether a place lies in the gap.</summary>
    public bool Covers(StreamPlace place) =>
        string.Equals((After ?? Before)?.Source, place.Source, StringComparison.Ordinal)
        && (After is not { } after || place.IsAfter(after))
        && (Before is { } before ? before.IsAfter(place) : place.Start == After?.Start);
}
