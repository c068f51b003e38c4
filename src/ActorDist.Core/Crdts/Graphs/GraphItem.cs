namespace ActorDist.Core.Crdts.Graphs;

/// <summary>A vertex, or an edge of a directed graph.</summary>
/// <param name="From">The vertex, or where the edge begins.</param>
/// <param name="To">Where the edge ends; null for a vertex.</param>
public readonly record struct GraphItem(string From, string? To = null) : ICrdtValue<GraphItem>
{
    /// <summary>Whether this item is the given vertex or one of its edges.</summary>
    public bool Touches(string vertex) =>
        string.Equals(From, vertex, StringComparison.Ordinal) || string.Equals(To, vertex, StringComparison.Ordinal);

    /// <inheritdoc/>
    public int CompareTo(GraphItem other)
    {
        var from = string.CompareOrdinal(From, other.From);
        return from != 0 ? from : string.CompareOrdinal(To, other.To);
    }

    /// <inheritdoc/>
    public void Write(CrdtWriter writer)
    {
        writer.Byte(To is null ? (byte)0 : (byte)1);
        writer.Text(From);
        if (To is not null)
            writer.Text(To);
    }

    /// <summary>Reads its binary form.</summary>
    public static GraphItem Read(ref CrdtReader reader)
    {
        var ends = reader.Byte("graph item");
        if (ends > 1)
            throw new FormatException($"graph item: {ends}, not 0 (vertex) or 1 (edge)");
        var from = reader.Text("vertex");
        return new GraphItem(from, ends == 0 ? null : reader.Text("vertex"));
    }

    /// <summary>The vertex, or <c>from->to</c>.</summary>
    public override string ToString() => To is null ? From : $"{From}->{To}";

    /// <summary>Whether the left value is less than the right.</summary>
    public static bool operator <(GraphItem left, GraphItem right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left value is greater than the right.</summary>
    public static bool operator >(GraphItem left, GraphItem right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left value is less than or equal to the right.</summary>
    public static bool operator <=(GraphItem left, GraphItem right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left value is greater than or equal to the right.</summary>
    public static bool operator >=(GraphItem left, GraphItem right) => left.CompareTo(right) >= 0;
}
