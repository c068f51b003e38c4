using ActorDist.Core.Broadcast;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Text;

namespace ActorDist.Core.Crdts.Operations;

/// <summary>
/// An operation-based text, whose operations are batches of <see cref="TextDocument"/> edits. Its state-based counterpart is
/// <see cref="TextState"/>. Building an operation also applies it, so the caller must broadcast it or recreate the replica.
/// </summary>
/// <param name="origin">The origin of local edits. See <see cref="TextDocument(Origin)"/>.</param>
internal sealed class OperationText(Origin origin) : IDelivery
{
    /// <summary>Maximum number of UTF-16 units that one operation inserts or deletes, so that its payload stays below a frame.</summary>
    public const int MaxEdit = 8 * 1024;

    private TextDocument _document = new(origin);

    /// <summary>UTF-16 units of the text.</summary>
    public int Length => _document.Length;

    /// <summary>The text.</summary>
    public string Text => _document.ToString();

    /// <summary>Inserts text locally and builds the operation to broadcast.</summary>
    /// <returns>The payload.</returns>
    /// <exception cref="ArgumentException">The position is past the end, or the text has a lone surrogate; nothing changed.</exception>
    public byte[] Insert(int index, string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(text.Length, MaxEdit, nameof(text));
        var known = _document.Version;
        _document.Insert(index, text);
        return _document.Encode(known);
    }

    /// <summary>Deletes text locally and builds the operation to broadcast.</summary>
    /// <returns>The payload.</returns>
    /// <exception cref="ArgumentException">The part does not lie within the text, or cuts a surrogate pair; nothing changed.</exception>
    public byte[] Delete(int index, int count)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, MaxEdit);
        var known = _document.Version;
        _document.Delete(index, count);
        return _document.Encode(known);
    }

    /// <inheritdoc/>
    public void Check(ReadOnlySpan<byte> payload) => TextEncoding.Decode(payload);

    /// <inheritdoc/>
    public void Deliver(Dot dot, ReadOnlySpan<byte> payload)
    {
        if (_document.Apply(payload).Missing is { } missing)
            throw new FormatException($"operation {dot}: edits what is not there, {missing} is missing");
    }

    /// <inheritdoc/>
    public byte[] Encode() => _document.EncodeCompact();

    /// <inheritdoc/>
    public void Install(ReadOnlySpan<byte> state) => _document = TextDocument.Decode(state, origin);
}
