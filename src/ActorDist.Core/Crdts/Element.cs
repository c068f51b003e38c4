namespace ActorDist.Core.Crdts;

/// <summary>A string used as an element, key or value. Compared ordinally.</summary>
/// <param name="Text">At most <see cref="CrdtReader.MaxText"/> bytes of UTF-8, without lone surrogates.</param>
public readonly record struct Element(string Text) : ICrdtValue<Element>
{
    /// <inheritdoc/>
    public int CompareTo(Element other) => string.CompareOrdinal(Text, other.Text);

    /// <inheritdoc/>
    public void Write(CrdtWriter writer) => writer.Text(Text);

    /// <summary>Reads its binary form.</summary>
    public static Element Read(ref CrdtReader reader) => new(reader.Text("element"));

    /// <summary>The text.</summary>
    public override string ToString() => Text;

    /// <summary>Whether the left value is less than the right.</summary>
    public static bool operator <(Element left, Element right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left value is greater than the right.</summary>
    public static bool operator >(Element left, Element right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left value is less than or equal to the right.</summary>
    public static bool operator <=(Element left, Element right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left value is greater than or equal to the right.</summary>
    public static bool operator >=(Element left, Element right) => left.CompareTo(right) >= 0;
}
