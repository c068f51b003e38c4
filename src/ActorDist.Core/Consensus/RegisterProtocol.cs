using ActorDist.Core.Consensus.Accepting;

namespace ActorDist.Core.Consensus;

/// <summary>The messages that replicas exchange.</summary>
internal static class RegisterProtocol
{
    /// <summary>The base type of all protocol messages.</summary>
    public abstract record Message;

    /// <summary>Paxos phase 1. Asks an acceptor to refuse lower ballots and report its accepted state.</summary>
    public sealed record Prepare(RegisterKey Key, Ballot Ballot) : Message;

    /// <summary>Answer to <see cref="Prepare"/>; durable before it is sent.</summary>
    /// <param name="Key">The register's key.</param>
    /// <param name="Ballot">The ballot promised.</param>
    /// <param name="Previous">What was promised before.</param>
    /// <param name="Accepted">Ballot of the state accepted last.</param>
    /// <param name="State">That state.</param>
    /// <param name="FloorVersion">The version floor for a register without a record.</param>
    public sealed record Promise(
        RegisterKey Key, Ballot Ballot, Ballot Previous, Ballot Accepted, ReadOnlyMemory<byte> State, long FloorVersion) : Message;

    /// <summary>Paxos phase 2. Asks an acceptor to accept a state.</summary>
    /// <param name="Key">The register's key.</param>
    /// <param name="Ballot">The ballot that a quorum promised.</param>
    /// <param name="State">The state proposed.</param>
    /// <param name="Chosen">A ballot the proposer knows to be chosen, which lets the acceptor show that state to reads, linearizable ones
    /// too.</param>
    public sealed record Accept(RegisterKey Key, Ballot Ballot, ReadOnlyMemory<byte> State, Ballot Chosen) : Message;

    /// <summary>Answer to <see cref="Accept"/>: accepted, and the next ballot promised with it; durable before it is sent.</summary>
    public sealed record Accepted(RegisterKey Key, Ballot Ballot) : Message;

    /// <summary>Answer to <see cref="Prepare"/> or <see cref="Accept"/>: a higher ballot stands in the way.</summary>
    /// <param name="Key">The register's key.</param>
    /// <param name="Ballot">The ballot refused.</param>
    /// <param name="Promised">The ballot to beat.</param>
    public sealed record Refused(RegisterKey Key, Ballot Ballot, Ballot Promised) : Message;

    /// <summary>Asks an acceptor for its accepted state, without changing it.</summary>
    /// <param name="Key">The register's key.</param>
    /// <param name="Round">Matches the answer to the question.</param>
    /// <param name="Known">The reader holds the state of this ballot and does not need it sent.</param>
    public sealed record Read(RegisterKey Key, long Round, Ballot Known) : Message
    {
        /// <summary>
        /// An acceptor that knows a chosen state at or above this ballot may reply with a <see cref="ChosenSample"/>.
        /// <see cref="Ballot.None"/> disables this.
        /// </summary>
        public Ballot Enough { get; init; }
    }

    /// <summary>Answer to <see cref="Read"/>; everything it reports is durable before it is sent.</summary>
    /// <param name="Key">The register's key.</param>
    /// <param name="Round">The request's number.</param>
    /// <param name="Promised">The highest ballot promised.</param>
    /// <param name="Accepted">Ballot of the state accepted last.</param>
    /// <param name="State">That state; empty when the reader knows it.</param>
    /// <param name="FloorVersion">The version floor for a register without a record.</param>
    public sealed record Sample(
        RegisterKey Key, long Round, Ballot Promised, Ballot Accepted, ReadOnlyMemory<byte> State, long FloorVersion) : Message;

    /// <summary>Answers a <see cref="Read"/> with a chosen state at or above <see cref="Read.Enough"/>.</summary>
    /// <param name="Key">The register's key.</param>
    /// <param name="Round">The request's number.</param>
    /// <param name="Chosen">The state's ballot.</param>
    /// <param name="State">The state; empty when the reader knows it.</param>
    public sealed record ChosenSample(RegisterKey Key, long Round, Ballot Chosen, ReadOnlyMemory<byte> State) : Message;

    /// <summary>
    /// Announces chosen ballots. Linearizable reads rely on it being true. Losing it only makes reads slower or stale reads older.
    /// </summary>
    public sealed record ChosenNotice(IReadOnlyList<ChosenBallot> Registers) : Message;

    /// <summary>Rejects a message from another epoch and reports the replica's own configuration.</summary>
    public sealed record Fenced(Configuration Configuration) : Message;

    /// <summary>A configuration decided by consensus, to be kept on disk.</summary>
    public sealed record Install(Configuration Configuration) : Message;

    /// <summary>Confirms that an <see cref="Install"/> is durable.</summary>
    public sealed record Installed(long Epoch) : Message;

    /// <summary>Asks a replica of the old set for a page of its registers.</summary>
    /// <param name="After">The exclusive start key, or null for the first page.</param>
    /// <param name="Limit">The maximum number of registers.</param>
    public sealed record Fetch(RegisterKey? After, int Limit) : Message;

    /// <summary>The reply to <see cref="Fetch"/>, sent once its contents are durable.</summary>
    /// <param name="After">The request's cursor.</param>
    /// <param name="Registers">The registers, in key order.</param>
    /// <param name="Through">The last key that the page covers, or null on the final page.</param>
    /// <param name="Floor">The replica's garbage collection floor.</param>
    public sealed record Page(
        RegisterKey? After, IReadOnlyList<PagedRegister> Registers, RegisterKey? Through, Floor Floor) : Message;

    /// <summary>Asks a replica for the progress of its state copy.</summary>
    public sealed record AskCopy : Message;

    /// <summary>Answer to <see cref="AskCopy"/>; what it reports is durable.</summary>
    public sealed record CopyReport(CopyProgress Progress) : Message;

    /// <summary>Raise the bound of garbage collection.</summary>
    public sealed record RaiseFloor(Floor Floor) : Message;

    /// <summary>Confirms that a <see cref="RaiseFloor"/> is durable.</summary>
    public sealed record FloorRaised(Floor Floor) : Message;

    /// <summary>Removes these tombstones if their ballots are unchanged.</summary>
    public sealed record Drop(IReadOnlyList<ChosenBallot> Tombstones) : Message;

    /// <summary>A register and its chosen ballot.</summary>
    public readonly record struct ChosenBallot(RegisterKey Key, Ballot Ballot);

    /// <summary>A register as an acceptor holds it.</summary>
    public readonly record struct PagedRegister(RegisterKey Key, Ballot Accepted, ReadOnlyMemory<byte> State);
}
