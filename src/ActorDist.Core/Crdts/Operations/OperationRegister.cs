namespace ActorDist.Core.Crdts.Operations;

/// <summary>
/// An operation-based multi-value register. A write replaces the values that its origin observed. Its state-based counterpart is
/// <see cref="Registers.MultiValueRegister"/>.
/// </summary>
internal sealed class OperationRegister : DottedElements
{
    /// <summary>The sorted, distinct values. Concurrent writes leave several.</summary>
    public IReadOnlyList<string> Values => [.. Entries.Values.Distinct().Order().Select(value => value.Text)];

    /// <summary>Builds an operation that replaces the current values, without applying it.</summary>
    /// <returns>The payload.</returns>
    /// <exception cref="ArgumentException">The value has a lone surrogate or is longer than <see cref="CrdtReader.MaxText"/>
    /// bytes.</exception>
    public byte[] Set(string value) => Prepare(new Element(value), [.. Entries.Keys]);

    /// <summary>Builds an operation that replaces no value, like a write that is concurrent with all others.</summary>
    internal static byte[] Concurrent(string value) => Prepare(new Element(value), []);
}
