using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// Replaces a text's history. The new history starts with one insertion of the visible text by the origin <see cref="Id"/>, and every other
/// origin counts from 1 again. The checkpoint translates these IDs to the permanent ones.
/// </summary>
internal sealed class TextCheckpoint
{
    private readonly VectorClock _version;

    /// <summary>The permanent ID at the start of each run of the first insertion.</summary>
    private readonly Dot[] _firsts;

    /// <summary>The offset of each run, and then the total length.</summary>
    private readonly int[] _offsets;

    private TextCheckpoint(Origin id, VectorClock version, Dot[] firsts, int[] offsets) =>
        (Id, _version, _firsts, _offsets) = (id, version, firsts, offsets);

    /// <summary>The start of a text that still has its whole history.</summary>
    public static TextCheckpoint None { get; } = new(default, VectorClock.Empty, [], [0]);

    /// <summary>A hash of the content, so replicas that compact the same text can continue to exchange deltas.</summary>
    public Origin Id { get; }

    public int Length => _offsets[^1];

    public static (TextCheckpoint Checkpoint, TextState History) Of(VisibleText visible)
    {
        var (firsts, offsets, text, end) = (new List<Dot>(), new List<int>(), new StringBuilder(), default(Dot));
        foreach (var span in visible.Spans)
        {
            if (span.First != end)
            {
                firsts.Add(span.First);
                offsets.Add(text.Length);
            }

            text.Append(span.Text);
            end = span.End;
        }

        // A client that reuses an ID for other text can leave a lone surrogate. UTF-8 replaces it, so that a merge cannot fail.
        var content = Encoding.UTF8.GetBytes(text.ToString());
        var unnamed = new TextCheckpoint(default, visible.Version, [.. firsts], [.. offsets, text.Length]);
        var hash = SHA256.HashData((byte[])[.. unnamed.Encode(), .. content]);
        var document = new TextDocument(new Origin(ReplicaId.From(BinaryPrimitives.ReadUInt128BigEndian(hash)), 1));
        document.Insert(0, Encoding.UTF8.GetString(content));
        return (new TextCheckpoint(document.Origin, visible.Version, unnamed._firsts, unnamed._offsets), TextState.Of(document));
    }

    /// <summary>Translates the ID of an operation after the checkpoint.</summary>
    public Dot Translate(Dot dot) => dot with { Counter = dot.Counter + _version.Search(dot.Origin) };

    public VectorClock Translate(VectorClock version) =>
        this == None ? version : _version.Merge(VectorClock.Of([.. version.Without(Id).Entries.ToArray().Select(Translate)]));

    public VisibleText Translate(TextDocument document) => new(Translate(document.Version), [.. document.Spans().SelectMany(
        span => this != None && span.First.Origin == Id ? RunsOf(span) : [span with { First = Translate(span.First) }])]);

    /// <summary>Numbers are stored as differences, so a run takes about four bytes and an editor about three.</summary>
    public byte[] Encode()
    {
        var writer = new CrdtWriter();
        writer.Origin(Id);
        writer.Unsigned((ulong)_version.Count);
        Dictionary<Origin, int> indexes = [];
        var previous = default(Origin);
        foreach (var (origin, counter) in _version.Entries)
        {
            var step = origin.Replica == previous.Replica ? origin.Epoch - previous.Epoch : 0;
            writer.Unsigned(step);
            if (step == 0)
                writer.Origin(origin);
            writer.Unsigned(counter);
            indexes.Add(origin, indexes.Count);
            previous = origin;
        }

        var counters = new ulong[indexes.Count];
        writer.Unsigned((ulong)_firsts.Length);
        for (var run = 0; run < _firsts.Length; run++)
        {
            var index = indexes[_firsts[run].Origin];
            writer.Unsigned((ulong)index);
            writer.Signed((long)_firsts[run].Counter - (long)counters[index]);
            writer.Unsigned((ulong)(_offsets[run + 1] - _offsets[run]));
            counters[index] = _firsts[run].Counter;
        }

        return writer.ToArray();
    }

    /// <exception cref="FormatException">The data is malformed.</exception>
    public static TextCheckpoint Decode(ReadOnlySpan<byte> encoded)
    {
        var reader = new CrdtReader(encoded);
        var id = reader.Origin("checkpoint");
        var (entries, origin) = (new Dot[reader.Count("origins")], default(Origin));
        for (var i = 0; i < entries.Length; i++)
        {
            var step = reader.Unsigned("epoch");
            origin = step == 0 ? reader.Origin("origin") : origin with { Epoch = origin.Epoch + step };
            entries[i] = new Dot(origin, reader.Unsigned("operations"));
        }

        var firsts = new Dot[reader.Count("runs")];
        var (offsets, counters) = (new int[firsts.Length + 1], new long[entries.Length]);
        for (var run = 0; run < firsts.Length; run++)
        {
            var (index, step, length) = (reader.Unsigned("run's origin"), reader.Signed("run's ID"), reader.Unsigned("run's length"));
            var counter = index < (ulong)entries.Length ? counters[index] += step : 0;
            if (counter < 1 || length < 1 || length > (ulong)(TextDocument.MaxLength - offsets[run])
                || (ulong)counter + length - 1 > entries[index].Counter)
            {
                throw new FormatException($"text: run {run} of the checkpoint is out of range");
            }

            (firsts[run], offsets[run + 1]) = (entries[index] with { Counter = (ulong)counter }, offsets[run] + (int)length);
        }

        reader.End("checkpoint");
        return new TextCheckpoint(id, VectorClock.Of(entries), firsts, offsets);
    }

    private IEnumerable<TextSpan> RunsOf(TextSpan span)
    {
        while (!span.Text.IsEmpty)
        {
            var offset = (int)span.First.Counter - 1;
            var found = Array.BinarySearch(_offsets, offset);
            var run = found < 0 ? ~found - 1 : found;
            var length = Math.Min(span.Text.Length, _offsets[run + 1] - offset);
            var first = _firsts[run] with { Counter = _firsts[run].Counter + (ulong)(offset - _offsets[run]) };
            yield return new TextSpan(first, span.Text[..length]);
            span = span.Skip(length);
        }
    }
}
