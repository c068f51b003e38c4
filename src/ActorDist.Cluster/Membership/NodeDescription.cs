namespace ActorDist.Cluster.Membership;

/// <summary>A member's name and doors, which gossip does not carry.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Address">Its address as a member.</param>
/// <param name="Http">Where its HTTP listens, as host:port.</param>
/// <param name="Http2">Where its HTTP/2 without TLS listens, as host:port.</param>
/// <param name="Pbm">Where its command host listens, as host:port.</param>
/// <param name="DiskId">The identity of its data directory.</param>
/// <param name="Incarnation">How many times it was started on that directory.</param>
public sealed record NodeDescription(string Name, string Address, string Http, string Http2, string Pbm, string DiskId, ulong Incarnation)
    : NodeDirectory.IMessage
{
    /// <summary>Its loopback address for replica streams without TLS, as host:port. Empty if it accepts none.</summary>
    public string Stream { get; init; } = "";

    /// <summary>Its port for replica streams with TLS, on the host of <see cref="Address"/>. 0 if it accepts none.</summary>
    public int TlsStreamPort { get; init; }

    /// <summary>Which start of its address it is, as gossip has it.</summary>
    public long Uid { get; init; }

    /// <summary>The newest format of registers' states that it reads; 0 for a version of the product that does not say so, and reads 1.</summary>
    public int RegisterFormat { get; init; }

    /// <summary>
    /// From this version of the messages between nodes on, a lock's number tells how many transactions commit together in it, and who asks for a vote
    /// may name transactions to forget.
    /// </summary>
    public const int WireOfGroupCommit = 2;

    /// <summary>From this version on, a register that is asked for a vote for the first time never says that it has forgotten.</summary>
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
    /// The newest version of the messages between nodes that it speaks. It rises with a change that an older node would take for something else;
    /// messages and fields that are only added need none, since who does not know them leaves them out.
    /// </summary>
    public int NewestWire { get; init; } = WireOfGroupNames;

    /// <summary>The oldest version of the messages between nodes that it takes.</summary>
    public int OldestWire { get; init; } = 1;

    /// <summary>Where it says hello for as long as its process lives, as host:port; empty when it does not.</summary>
    public string Hello { get; init; } = "";

    /// <summary>What its HTTP speaks: http, or https with TLS.</summary>
    public string Scheme { get; init; } = "http";

    /// <summary>The settings that must agree in a cluster, one path=value per line. Empty from an older version.</summary>
    internal string SharedSettings { get; init; } = "";

    /// <summary>Why two nodes cannot work together; null where they can.</summary>
    public string? Refusal(NodeDescription other) =>
        other.OldestWire > NewestWire ? $"{other.Name} runs a version that is too new for {Name}: upgrade {Name}"
        : OldestWire > other.NewestWire ? $"{other.Name} runs a version that is too old for {Name}: upgrade {other.Name}"
        : null;

    /// <summary>Its HTTP as a base address.</summary>
    public Uri HttpAddress => new($"{Scheme}://{Http}");

    /// <summary>The generated text would include <see cref="HttpAddress"/>, which throws on an embedded node.</summary>
    public override string ToString() => $"{Name} at {Address}, incarnation {Incarnation}";
}
