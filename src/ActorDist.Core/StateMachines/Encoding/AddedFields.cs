using System.Collections.Immutable;

namespace ActorDist.Core.StateMachines.Encoding;

/// <summary>
/// The fields that were added to a binary format after its release. They follow its last original field, each as a number, a length and a
/// value, in ascending order. Without any, the bytes are those of the release. A reader keeps the fields that it does not know.
/// </summary>
/// <remarks>Set a field only if the cluster version allows it. Releases before cluster version 8 reject every added field.</remarks>
internal readonly record struct AddedFields
{
    private readonly ImmutableSortedDictionary<ulong, ReadOnlyMemory<byte>>? _values;

    private AddedFields(ImmutableSortedDictionary<ulong, ReadOnlyMemory<byte>> values) => _values = values;

    private ImmutableSortedDictionary<ulong, ReadOnlyMemory<byte>> Values =>
        _values ?? ImmutableSortedDictionary<ulong, ReadOnlyMemory<byte>>.Empty;

    public int Count => Values.Count;

    public int EncodedLength => Values.Sum(pair => SpanWriter.SizeOf(pair.Key) + SpanWriter.SizeOfBytes(pair.Value.Length));

    /// <summary>A field's value, which is empty if the field is absent.</summary>
    public ReadOnlyMemory<byte> this[AddedField field] => Values.GetValueOrDefault((ulong)field);

    /// <summary>Reads the fields that follow. The caller then checks that the input has ended.</summary>
    /// <exception cref="FormatException">A field is truncated.</exception>
    public static AddedFields Read(ref SpanReader reader, ReadOnlyMemory<byte> encoded)
    {
        var (fields, last) = (default(AddedFields), 0UL);
        for (var ahead = reader; ahead.Remaining > 0 && ahead.Unsigned("field number") is var number && number > last; reader = ahead)
        {
            fields = new AddedFields(fields.Values.Add(number, encoded[ahead.Bytes("added field", encoded.Length)]));
            last = number;
        }

        return fields;
    }

    public bool Has(AddedField field) => Values.ContainsKey((ulong)field);

    public AddedFields With(AddedField field, ReadOnlyMemory<byte> value = default) => new(Values.SetItem((ulong)field, value));

    public void WriteTo(ref SpanWriter writer)
    {
        foreach (var (number, value) in Values)
        {
            writer.Unsigned(number);
            writer.Bytes(value.Span);
        }
    }
}
