using System.Collections.Immutable;
using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>
/// An immutable, mergeable snapshot of a <see cref="TextDocument"/>, stored as a list of encoded batches in causal order. The cost of an
/// edit or merge depends only on the new operations. Beyond <see cref="MaxParts"/> batches, the list is compacted into one. States with the
/// same <see cref="Version"/> have the same text.
/// </summary>
/// <remarks>
/// To edit, keep a document alongside the state: <c>var delta = document.Encode(state.Version); state = state.Apply(delta, out _);</c>.
/// Send the delta to the other replicas.
/// </remarks>
public sealed class TextState
{
    /// <summary>Maximum number of batches before compaction.</summary>
    public const int MaxParts = 64;

    private readonly ImmutableList<Part> _parts;
    private TextLayout? _layout;

    private TextState(ImmutableList<Part> parts, VectorClock version) => (_parts, Version) = (parts, version);

    /// <summary>The initial, empty state.</summary>
    public static TextState Empty { get; } = new([], VectorClock.Empty);

    /// <summary>How many operations of each origin it has.</summary>
    public VectorClock Version { get; }

    /// <summary>Bytes that it holds.</summary>
    public long Size => _parts.Sum(part => (long)part.Encoded.Length);

    /// <summary>It is cached, because every edit of an overlay reads it.</summary>
    internal TextLayout Layout => _layout ??= new TextLayout(ToDocument(default));

    /// <summary>Takes a snapshot of a document.</summary>
    public static TextState Of(TextDocument document)
    {
        ArgumentNullException.ThrowIfNull(document);
        return document.Operations == 0 ? Empty : new TextState([new Part(document.Encode(), document.Version)], document.Version);
    }

    /// <summary>Decodes the output of <see cref="Encode"/>.</summary>
    /// <exception cref="FormatException">It is malformed, of a newer format, or not a whole text. All of it is checked.</exception>
    public static TextState Decode(ReadOnlySpan<byte> encoded)
    {
        var document = TextDocument.Decode(encoded, default);
        return document.Operations == 0 ? Empty : new TextState([new Part(encoded.ToArray(), document.Version)], document.Version);
    }

    /// <summary>Adds encoded operations. Returns this instance if none is new or a dependency is missing.</summary>
    /// <param name="encoded">The output of <see cref="TextDocument.Encode(VectorClock)"/>.</param>
    /// <param name="missing">The missing dependency, or null.</param>
    /// <exception cref="FormatException">The data is malformed or has a newer format.</exception>
    public TextState Apply(ReadOnlySpan<byte> encoded, out Dot? missing)
    {
        var batch = TextEncoding.Decode(encoded);
        missing = null;
        foreach (ref readonly var need in batch.Before().Entries)
        {
            if (!Version.Contains(need))
            {
                missing = need with { Counter = Version[need.Origin] + 1 };
                return this;
            }
        }

        var top = batch.After();
        return Version.Descends(top) ? this : Joined(_parts.Add(new Part(encoded.ToArray(), top)), Version.Merge(top));
    }

    /// <summary>Merges two states. If one contains the other, it is returned as is.</summary>
    public TextState Merge(TextState other)
    {
        ArgumentNullException.ThrowIfNull(other);
        switch (Version.Compare(other.Version))
        {
            case Causality.Equal or Causality.After:
                return this;
            case Causality.Before:
                return other;
        }

        var news = other._parts.Where(part => !Version.Descends(part.Top));
        return Joined(_parts.AddRange(news), Version.Merge(other.Version));
    }

    /// <summary>Builds an editable document from this state.</summary>
    /// <param name="origin">The origin of its edits. See <see cref="TextDocument(Origin)"/>.</param>
    public TextDocument ToDocument(Origin origin)
    {
        var document = new TextDocument(origin);
        ApplyTo(document);
        return document;
    }

    /// <summary>Brings a document up to date, skipping the batches that it already has.</summary>
    /// <param name="document">The document to update.</param>
    /// <param name="splices">If not null, receives the visible changes in order.</param>
    public void ApplyTo(TextDocument document, ICollection<TextSplice>? splices = null)
    {
        ArgumentNullException.ThrowIfNull(document);
        foreach (var part in _parts)
        {
            if (!document.Version.Descends(part.Top) && document.Apply(part.Encoded, splices).Missing is { } missing)
                throw new FormatException($"text: {missing} is missing in a state that claims to have it");
        }
    }

    /// <summary>Encodes the state as one batch, in the format of <see cref="TextDocument.Encode()"/>.</summary>
    public byte[] Encode() => _parts.Count == 1 ? [.. _parts[0].Encoded] : ToDocument(default).Encode();

    private static TextState Joined(ImmutableList<Part> parts, VectorClock version)
    {
        var state = new TextState(parts, version);
        return parts.Count <= MaxParts ? state : Of(state.ToDocument(default));
    }

    /// <summary>An immutable encoded batch and the version that it reaches.</summary>
    private sealed record Part(byte[] Encoded, VectorClock Top);
}
