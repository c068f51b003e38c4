using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Objects;

namespace ActorDist.Core.Quorum;

/// <summary>The messages between quorum replicas. A reply is sent only after the state that it reports is durable.</summary>
internal static class QuorumProtocol
{
    /// <summary>The base type of all protocol messages.</summary>
    public abstract record Message;

    /// <summary>Asks a replica for its copy of an object.</summary>
    /// <param name="Request">The coordinator's unique request number.</param>
    /// <param name="Key">The object's key.</param>
    /// <param name="StandsFor">For a fallback, the primary whose hints it must also read. Otherwise null.</param>
    public sealed record Read(long Request, QuorumKey Key, ReplicaId? StandsFor) : Message;

    /// <summary>The reply to <see cref="Read"/>. The object is null if the replica has none.</summary>
    public sealed record Holding(long Request, VersionedObject? Object) : Message;

    /// <summary>Asks a replica to assign a dot to a write and store it.</summary>
    /// <param name="Request">The coordinator's request number, used for deduplication.</param>
    /// <param name="Key">The object's key.</param>
    /// <param name="Context">The writer's context.</param>
    /// <param name="Content">The value or tombstone.</param>
    /// <param name="StandsFor">For a fallback, the primary that the hint is for. Otherwise null.</param>
    public sealed record Mint(long Request, QuorumKey Key, CausalContext Context, Content Content, ReplicaId? StandsFor) : Message;

    /// <summary>
    /// The reply to <see cref="Mint"/>: the replica's object after the write, and the write's dot if the mode assigns one.
    /// </summary>
    public sealed record Minted(long Request, VersionedObject Object, Dot? Dot) : Message
    {
        /// <summary>Whether the write may not be durable yet. Only set in local replies, so it is never serialized.</summary>
        internal bool IsEarly { get; init; }
    }

    /// <summary>Asks a replica to merge an object into its copy.</summary>
    /// <param name="Request">The coordinator's number of the request.</param>
    /// <param name="Key">The object's key.</param>
    /// <param name="Object">What to add.</param>
    /// <param name="HintFor">For a fallback, the primary that the hint is for. Otherwise null.</param>
    public sealed record Store(long Request, QuorumKey Key, VersionedObject Object, ReplicaId? HintFor) : Message;

    /// <summary>Answer to <see cref="Store"/>.</summary>
    public sealed record Stored(long Request) : Message;

    /// <summary>The replica rejected the request and changed nothing.</summary>
    public sealed record Refused(long Request, string Reason) : Message
    {
        /// <inheritdoc cref="QuorumOutcome.IsOverLimit"/>
        internal bool IsOverLimit { get; init; }
    }

    /// <summary>A batch of hints from a fallback to their primary.</summary>
    /// <param name="Batch">The fallback's number of the batch.</param>
    /// <param name="Objects">The objects.</param>
    public sealed record HandOff(long Batch, IReadOnlyList<KeyedObject> Objects) : Message;

    /// <summary>Acknowledges a <see cref="HandOff"/>, so that the fallback can delete the accepted hints.</summary>
    /// <param name="Batch">The batch number.</param>
    /// <param name="Refused">The keys that were rejected.</param>
    public sealed record HandedOff(long Batch, IReadOnlyList<QuorumKey> Refused) : Message;

    /// <summary>Anti-entropy: hashes of the branches of the tree that both replicas keep of the keys they share.</summary>
    public sealed record CompareBranches(long Exchange, IReadOnlyList<ulong> Hashes) : Message;

    /// <summary>Answer to <see cref="CompareBranches"/>: branches that differ.</summary>
    public sealed record BranchesDiffer(long Exchange, IReadOnlyList<int> Branches) : Message;

    /// <summary>Anti-entropy: hashes of the leaves of one branch.</summary>
    public sealed record CompareLeaves(long Exchange, int Branch, IReadOnlyList<ulong> Hashes) : Message;

    /// <summary>Answer to <see cref="CompareLeaves"/>: leaves that differ.</summary>
    public sealed record LeavesDiffer(long Exchange, IReadOnlyList<int> Leaves) : Message;

    /// <summary>Anti-entropy: a page of the sender's keys and digests.</summary>
    /// <param name="Exchange">The request's number.</param>
    /// <param name="Leaf">The first leaf of the range.</param>
    /// <param name="After">The exclusive start key, or null for the first page.</param>
    /// <param name="Through">The last key that the page covers, or null on the final page.</param>
    /// <param name="Keys">The keys and their digests.</param>
    public sealed record CompareKeys(
        long Exchange, int Leaf, QuorumKey? After, QuorumKey? Through, IReadOnlyList<KeyDigest> Keys) : Message
    {
        /// <summary>The last leaf of the range. If it is not above <see cref="Leaf"/>, the range is a single leaf.</summary>
        public int LastLeaf { get; init; }
    }

    /// <summary>The reply to <see cref="CompareKeys"/>.</summary>
    /// <param name="Exchange">The request's number.</param>
    /// <param name="Objects">Objects that are missing or different on the initiator.</param>
    /// <param name="Wanted">Keys that are missing or different on the responder.</param>
    /// <param name="IsPartial">Whether the batch filled up, so that keys after the last object remain to be compared.</param>
    public sealed record KeysDiffer(
        long Exchange, IReadOnlyList<KeyedObject> Objects, IReadOnlyList<QuorumKey> Wanted, bool IsPartial) : Message
    {
        /// <summary>The last leaf compared, or 0 from a replica that supports only one leaf per request.</summary>
        public int LastLeaf { get; init; }
    }

    /// <summary>Anti-entropy: the objects that the peer requested. There is no reply, because the next exchange detects a loss.</summary>
    public sealed record Absorb(IReadOnlyList<KeyedObject> Objects) : Message;

    /// <summary>An object with its key.</summary>
    public readonly record struct KeyedObject(QuorumKey Key, VersionedObject Object)
    {
        /// <summary>Whether its bucket has another mode on the sender, because the mode was changed after the object was written.</summary>
        public bool HasFormerMode { get; init; }
    }

    /// <summary>A key and the digest of what is held for it.</summary>
    public readonly record struct KeyDigest(QuorumKey Key, ulong Digest);
}
