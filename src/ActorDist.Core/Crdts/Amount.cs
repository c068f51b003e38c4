using System.Globalization;

namespace ActorDist.Core.Crdts;

/// <summary>A signed count as the value of a dot.</summary>
/// <param name="Value">The count.</param>
public readonly record struct Amount(long Value) : ICrdtValue<Amount>
{
    /// <inheritdoc/>
    public int CompareTo(Amount other) => Value.CompareTo(other.Value);

    /// <inheritdoc/>
    public void Write(CrdtWriter writer) => writer.Signed(Value);

    /// <summary>Reads its binary form.</summary>
    public static Amount Read(ref CrdtReader reader) => new(reader.Signed("amount"));

    /// <summary>The count.</summary>
    public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);

    /// <summary>Whether the left value is less than the right.</summary>
    public static bool operator <(Amount left, Amount right) => left.Value < right.Value;

    /// <summary>Whether the left value is greater than the right.</summary>
    public static bool operator >(Amount left, Amount right) => left.Value > right.Value;

    /// <summary>Whether the left value is less than or equal to the right.</summary>
    public static bool operator <=(Amount left, Amount right) => left.Value <= right.Value;

    /// <summary>Whether the left value is greater than or equal to the right.</summary>
    public static bool operator >=(Amount left, Amount right) => left.Value >= right.Value;
}
