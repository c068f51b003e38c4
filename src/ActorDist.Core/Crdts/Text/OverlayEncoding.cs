using System.Text;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// The binary format of a <see cref="TextOverlay"/>, in the frame of <see cref="TextEncoding"/>: each origin with its seen IDs, the UTF-8
/// text, and the runs. Most numbers are differences, which compress well. A seen ID that no run has is deleted.
/// </summary>
internal static class OverlayEncoding
{
    public static byte[] Encode(TextOverlay overlay)
    {
        var writer = new CrdtWriter();
        var seen = overlay.Seen.Bounds.ToLookup(id => id.Origin, id => id.Counter);
        Origin[] origins = [.. seen.Select(ids => ids.Key).Union(overlay.Runs.Select(run => run.First.Origin)).Order()];
        writer.Unsigned((ulong)origins.Length);
        foreach (var (origin, before) in origins.Zip(origins.Prepend(default)))
        {
            writer.Origin(origin with { Epoch = unchecked(origin.Epoch - before.Epoch) });
            writer.Unsigned((ulong)seen[origin].Count() / 2);
            foreach (var (bound, lower) in seen[origin].Zip(seen[origin].Prepend(0UL)))
                writer.Unsigned(bound - lower);
        }

        writer.Bytes(Encoding.UTF8.GetBytes(string.Concat(overlay.Runs.Select(run => run.Span.Text))));
        writer.Unsigned((ulong)overlay.Runs.Length);
        foreach (var (run, before) in overlay.Runs.Zip(overlay.Runs.Prepend(OverlayRun.Root(default))))
        {
            writer.Signed(run.Depth - before.Depth);
            writer.Signed(run.Rank);
            writer.Unsigned((ulong)Array.BinarySearch(origins, run.First.Origin));
            writer.Signed((long)run.First.Counter - (long)before.First.Counter);
            writer.Signed(run.IsBefore ? -1 : run.Span.Text.Length);
            if (run.Depth > 0)
                writer.Unsigned(run.First.Counter - run.Start);
        }

        return TextEncoding.Framed(writer.ToArray());
    }

    /// <exception cref="FormatException">The data is malformed.</exception>
    public static TextOverlay Decode(ReadOnlySpan<byte> encoded)
    {
        var reader = new CrdtReader(TextEncoding.Unframed(encoded));
        var origins = new Origin[reader.Count("origins")];
        List<(Dot, Dot)> seen = [];
        for (var i = 0; i < origins.Length; i++)
        {
            var origin = reader.Origin("origin");
            origins[i] = origin with { Epoch = unchecked(origin.Epoch + (i == 0 ? 0 : origins[i - 1].Epoch)) };
            var end = new Dot(origins[i], 0);
            for (var ranges = reader.Count("ranges"); ranges > 0; ranges--)
            {
                var first = ReadBound(ref reader, end);
                end = ReadBound(ref reader, first);
                seen.Add((first, end));
            }
        }

        var runs = ReadRuns(ref reader, origins);
        reader.End("overlay");
        var remaining = IdSet.Of(runs.Select(run => run.Span));
        return new TextOverlay(runs, remaining.Union(IdSet.OfRanges(seen)).WithoutSubset(remaining));
    }

    private static Dot ReadBound(ref CrdtReader reader, Dot lower)
    {
        var bound = lower with { Counter = unchecked(lower.Counter + reader.Unsigned("range")) };
        CrdtReader.RequireOrder(lower, bound, "range");
        return bound;
    }

    private static OverlayRun[] ReadRuns(ref CrdtReader reader, Origin[] origins)
    {
        var text = Encoding.UTF8.GetString(reader.Bytes("overlay text", TextEncoding.MaxBytes)).AsMemory();
        var (runs, depth, counter) = (new OverlayRun[reader.Count("runs")], 0L, 0L);
        for (var i = 0; i < runs.Length; i++)
        {
            var (step, rank, origin) = (reader.Signed("depth"), reader.Signed("rank"), reader.Unsigned("origin"));
            (depth, counter) = (depth + step, counter + reader.Signed("counter"));
            var length = reader.Signed("length");
            var start = depth == 0 ? 0 : counter - (long)reader.Unsigned("start");
            if (step > Math.Min(i, 1) || depth < 0 || origin >= (ulong)origins.Length || start < Math.Min(depth, 1) || start > counter
                || length < -1 || length > (depth == 0 ? 0 : text.Length))
            {
                throw new FormatException($"text: run {i} of the overlay is out of range");
            }

            var span = new TextSpan(new Dot(origins[origin], (ulong)counter), text[..(int)Math.Max(length, 0)]);
            runs[i] = new OverlayRun((int)depth, rank, (ulong)start, span, IsBefore: length < 0);
            text = text[span.Text.Length..];
        }

        return text.IsEmpty ? runs : throw new FormatException($"text: {text.Length} units after the overlay's end");
    }
}
