namespace ActorDist.Cluster.Membership;

/// <summary>A member's name and endpoints, which gossip does not carry.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Address">Its Akka address.</param>
/// <param name="Http">Its HTTP endpoint, as host:port.</param>
/// <param name="Http2">Its cleartext HTTP/2 endpoint, as host:port.</param>
/// <param name="Pbm">Its command host endpoint, as host:port.</param>
/// <param name="DiskId">The identity of its data directory.</param>
/// <param name="Incarnation">How many times it has started on that directory.</param>
public sealed record NodeDescription(string Name, string Address, string Http, string Http2, string Pbm, string DiskId, ulong Incarnation)
    : NodeDirectory.IMessage
{
    /// <summary>Its loopback address for replica streams without TLS, as host:port. Empty if it accepts none.</summary>
    public string Stream { get; init; } = "";

    /// <summary>Its port for replica streams with TLS, on the host of <see cref="Address"/>. 0 if it accepts none.</summary>
    public int TlsStreamPort { get; init; }

    /// <summary>The Akka UID of this incarnation.</summary>
    public long Uid { get; init; }

    /// <summary>The newest register state format that the node reads. Older releases report 0 and read format 1.</summary>
    public int RegisterFormat { get; init; }

    /// <summary>
    /// From this wire version on, a lock's number encodes how many transactions commit in its group, and a vote request may list finished
    /// transactions to discard.
    /// </summary>
    public const int WireOfGroupCommit = 2;

    /// <summary>From this version on, a register never answers a transaction's first vote request with "forgotten".</summary>
    public const int WireOfFirstVotes = 3;

    /// <summary>From this version on, the fingerprint of a short-lived idempotency key holds its epoch.</summary>
    internal const int WireOfShortLivedKeys = 4;

    /// <summary>From this version on, scaling requests may be claimed in format 2 and applied in batches.</summary>
    public const int WireOfRequestBatches = 5;

    /// <summary>From this version on, the steps of a keyed request have idempotency keys that no user key equals.</summary>
    internal const int WireOfStepKeys = 6;

    /// <summary>From this version on, a scaling command may carry the name that its group must have.</summary>
    public const int WireOfGroupNames = 7;

    /// <summary>
    /// From this version on, a node reads added fields, merges the deltas of map counters, and serves forwarded <c>op-</c> requests.
    /// </summary>
    internal const int WireOfAddedFields = 8;

    /// <summary>From this version on, a node reads the overlay of a text.</summary>
    internal const int WireOfTextOverlays = 9;

    /// <summary>From this version on, a node answers a <see cref="Greeting"/>, and counts replicas that are not members.</summary>
    internal const int WireOfGreetings = 10;

    /// <summary>From this version on, registers and transaction votes may hold the records of acknowledged idempotency keys.</summary>
    internal const int WireOfAcknowledgedKeys = 11;

    /// <summary>
    /// The newest wire version that the node supports. Raise it for a change that an older node would misinterpret. New messages and fields
    /// do not need that, because older nodes ignore them.
    /// </summary>
    public int NewestWire { get; init; } = ClusterVersion.Newest;

    /// <summary>The oldest wire version that the node accepts. Finalizing an upgrade raises it.</summary>
    public int OldestWire { get; init; } = 1;

    /// <summary>The hello port for crash detection, as host:port. Empty if disabled.</summary>
    public string Hello { get; init; } = "";

    /// <summary>The URL scheme: http, or https with TLS.</summary>
    public string Scheme { get; init; } = "http";

    /// <summary>The settings that must agree in a cluster, one path=value per line. Empty from an older version.</summary>
    internal string SharedSettings { get; init; } = "";

    /// <summary>The cluster that the node's disk belongs to. Empty for a new disk, and from an older version.</summary>
    internal string ClusterId { get; init; } = "";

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
