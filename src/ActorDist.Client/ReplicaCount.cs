using System.Globalization;

namespace ActorDist.Client;

/// <summary>A number of a key's replicas: an integer, <see cref="Majority"/> or <see cref="All"/>.</summary>
public sealed record ReplicaCount
{
    private readonly string _text;

    private ReplicaCount(string text) => _text = text;

    /// <summary>More than half of the key's copies.</summary>
    public static ReplicaCount Majority { get; } = new("quorum");

    /// <summary>All copies of the key.</summary>
    public static ReplicaCount All { get; } = new("all");

    /// <summary>A fixed number. The node rejects one that the key's copies cannot meet.</summary>
    public static implicit operator ReplicaCount(int count) => new(count.ToString(CultureInfo.InvariantCulture));

    /// <summary>The value as HTTP and pbm take it.</summary>
    public override string ToString() => _text;
}
