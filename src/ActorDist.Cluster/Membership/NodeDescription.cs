namespace ActorDist.Cluster.Membership;

/// <summary>A member's name and endpoints, which gossip does not carry.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Address">Its Akka address.</param>
/// <param name="Http">Its HTTP endpoint, as host:port.</param>
/// <param name="Http2">Its cleartext HTTP/2 endpoint, as host:port.</param>
/// <param name="Pbm">Its command host endpoint, as host:port.</param>
/// <param name="DiskId">The identity of its data directory.</param>
/// <param name="Incarnation">How many times it has started on that directory.</param>
internal sealed record NodeDescription(string Name, string Address, string Http, string Http2, string Pbm, string DiskId, ulong Incarnation)
    : NodeDirectory.IMessage
{
    /// <summary>Its loopback address for replica streams without TLS, as host:port. Empty if it accepts none.</summary>
    public string Stream { get; init; } = "";

    /// <summary>Its port for replica streams with TLS, on the host of <see cref="Address"/>. 0 if it accepts none.</summary>
    public int TlsStreamPort { get; init; }

    /// <summary>The Akka UID of this incarnation.</summary>
    public long Uid { get; init; }

    /// <summary>The newest register format that the node reads. 0.1.1652 takes 0 for a confirmation of its own disk.</summary>
    public int RegisterFormat { get; init; }

    /// <summary>The newest cluster version that the node supports.</summary>
    public int NewestWire { get; init; } = ClusterVersion.Newest;

    /// <summary>The oldest cluster version that the node accepts. Finalizing an upgrade raises it.</summary>
    public int OldestWire { get; init; } = ClusterVersion.Oldest;

    /// <summary>The hello port for crash detection, as host:port. Empty if disabled.</summary>
    public string Hello { get; init; } = "";

    /// <summary>The URL scheme: http, or https with TLS.</summary>
    public string Scheme { get; init; } = "http";

    /// <summary>The settings that must agree in a cluster, one path=value per line. Empty from an embedded node.</summary>
    internal string SharedSettings { get; init; } = "";

    /// <summary>The cluster that the node's disk belongs to. Empty for a new disk.</summary>
    internal string ClusterId { get; init; } = "";

    /// <summary>Whether the node finds an idempotency key that was sent in quotes under its text without them.</summary>
    internal bool UnquotesKeys { get; init; } = true;

    /// <summary>Returns the reason that two nodes are incompatible, or null if they are compatible.</summary>
    public string? Refusal(NodeDescription other)
    {
        if (other.OldestWire > NewestWire)
            return $"{other.Name} runs a version that is too new for {Name}: upgrade {Name}";
        if (OldestWire > other.NewestWire)
            return $"{other.Name} runs a version that is too old for {Name}: upgrade {other.Name}";
        return null;
    }

    /// <summary>The base URL of the node's HTTP API.</summary>
    public Uri HttpAddress => new($"{Scheme}://{Http}");

    /// <summary>The generated text would include <see cref="HttpAddress"/>, which throws on an embedded node.</summary>
    public override string ToString() => $"{Name} at {Address}, incarnation {Incarnation}";
}
