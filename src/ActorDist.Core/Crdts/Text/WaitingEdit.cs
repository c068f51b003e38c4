using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>Encoded operations that a text has not applied yet.</summary>
/// <param name="Encoded">The operations.</param>
/// <param name="Checkpoint">The ID of the checkpoint that they follow, if any.</param>
/// <param name="Reaches">Their permanent IDs, if they follow a checkpoint.</param>
internal sealed record WaitingEdit(byte[] Encoded, Origin Checkpoint = default, VectorClock Reaches = default)
{
    public static Comparer<byte[]> ByBytes { get; } = Comparer<byte[]>.Create((left, right) => left.AsSpan().SequenceCompareTo(right));

    public static Comparer<WaitingEdit> Order { get; } = Comparer<WaitingEdit>.Create((left, right) =>
        left.Checkpoint == right.Checkpoint ? ByBytes.Compare(left.Encoded, right.Encoded) : left.Checkpoint.CompareTo(right.Checkpoint));

    public bool IsIn(VectorClock version) => version.Descends(Checkpoint == default ? TextEncoding.Decode(Encoded).After() : Reaches);

    public static byte[] Encode(IReadOnlyCollection<WaitingEdit> edits)
    {
        var writer = new CrdtWriter();
        writer.Unsigned((ulong)edits.Count);
        foreach (var edit in edits)
        {
            writer.Bytes(edit.Encoded);
            writer.Origin(edit.Checkpoint);
            writer.Clock(edit.Reaches);
        }

        return writer.ToArray();
    }

    /// <exception cref="FormatException">The data is malformed.</exception>
    public static WaitingEdit[] Decode(ReadOnlySpan<byte> encoded)
    {
        var reader = new CrdtReader(encoded);
        var edits = new WaitingEdit[reader.Count("waiting edits")];
        for (var i = 0; i < edits.Length; i++)
            edits[i] = new([.. reader.Bytes("waiting edit", ReplicatedText.MaxBytes)], reader.Origin("checkpoint"), reader.Clock());
        reader.End("waiting edits");
        return edits;
    }
}
