namespace ActorDist.Core.Crdts.Operations;

/// <summary>
/// An operation-based observed-remove set (Shapiro et al. 2011, specification 15). An add wins over a concurrent remove. Its state-based
/// counterpart is <see cref="Sets.AddWinsSet"/>.
/// </summary>
internal sealed class OperationSet : DottedElements
{
    /// <summary>The sorted elements.</summary>
    public IEnumerable<string> Elements => Entries.Values.Distinct().Order().Select(element => element.Text);

    /// <summary>Builds an add operation without applying it.</summary>
    /// <returns>The payload.</returns>
    /// <exception cref="ArgumentException">The element has a lone surrogate or is longer than <see cref="CrdtReader.MaxText"/>
    /// bytes.</exception>
    public byte[] Add(string element) => Prepare(new Element(element), Seen(element));

    /// <summary>Builds an operation that removes the element's observed adds, without applying it.</summary>
    /// <returns>The payload.</returns>
    public byte[] Remove(string element) => Prepare(put: null, Seen(element));

    private Clocks.Dot[] Seen(string element) =>
        [.. Entries.Where(entry => string.Equals(entry.Value.Text, element, StringComparison.Ordinal)).Select(entry => entry.Key)];
}
