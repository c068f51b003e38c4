using System.Collections.Immutable;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Core.Quorum.Storing;
using Akka.Actor;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>The messages of one node's quorum actors. <see cref="QuorumProtocol"/> has those that cross the network.</summary>
internal static class QuorumMessages
{
    public abstract record Local : INoSerializationVerificationNeeded, Akka.Event.IDeadLetterSuppression;

    /// <summary>To both actors: the replica set, and the replicas that this node cannot reach.</summary>
    public sealed record RingChanged(string Cluster, Placement Placement, ImmutableHashSet<ReplicaId> Unreachable) : Local;

    /// <summary>To the coordinator: a get, put or delete. The reply is <see cref="Completed"/>.</summary>
    public sealed record Execute(QuorumRequest Request) : Local;

    public sealed record Completed(QuorumOutcome Outcome) : Local;

    /// <summary>
    /// To the replica, from this node's coordinator: <c>Mint</c>, <c>Store</c> and <c>Read</c> for any of a key's replicas.
    /// </summary>
    public sealed record AskReplicas(QuorumEnvelope[] Envelopes) : Local;

    /// <summary>To the replica, from other nodes: their coordinators' requests, hinted hand-off and anti-entropy.</summary>
    public sealed record PeerMessages(IReadOnlyList<QuorumEnvelope> Envelopes) : Local;

    /// <summary>To the coordinator: <c>Minted</c>, <c>Stored</c>, <c>Holding</c> and <c>Refused</c>.</summary>
    public sealed record ReplicaReplies(IReadOnlyList<QuorumEnvelope> Envelopes) : Local;

    /// <summary>From an actor's timer: the protocol has a resend, timeout or repair due.</summary>
    public sealed record Wake : Local;

    /// <summary>From the coordinator to itself: sends the outputs that have collected.</summary>
    public sealed record Flush : Local;

    /// <summary>From the replica to itself: ends a batch.</summary>
    public sealed record Commit : Local;

    /// <summary>To the coordinator. The reply is <see cref="CoordinatorStatus"/>.</summary>
    public sealed record GetCoordinatorStatus : Local;

    public sealed record CoordinatorStatus(int Requests, long Repairs, long FollowedEpoch) : Local;

    /// <summary>To the replica, from reports, backups and replica changes. It replies after the batch is durable.</summary>
    public abstract record Maintenance : Local;

    /// <summary>The reply is <see cref="ReplicaStatus"/>.</summary>
    public sealed record GetReplicaStatus : Maintenance;

    /// <summary>Starts anti-entropy with one peer. The reply is the <see cref="ReplicaStatus"/> from before.</summary>
    public sealed record BeginExchange(ReplicaId Peer) : Maintenance;

    public sealed record ReplicaStatus(
        QuorumStatistics? Statistics, IReadOnlyDictionary<ReplicaId, long> Hints, QuorumTraffic Traffic) : Local;

    /// <summary>Reads this node's copy, or its hint for another replica. The reply is <see cref="Records"/>.</summary>
    public sealed record LoadRecord(ReplicaId? HintFor, QuorumKey Key) : Maintenance;

    /// <summary>Reads a page in key order. The reply is <see cref="Records"/>.</summary>
    public sealed record ScanRecords(ReplicaId? HintFor, QuorumKey? After, int MaxObjects, long MaxBytes) : Maintenance;

    public sealed record Records(IReadOnlyList<KeyValuePair<QuorumKey, QuorumRecord>> Page, bool IsLast, ReplicaId[] HintTargets) : Local;

    /// <summary>Merges an object from a backup. The reply is <see cref="Restored"/>.</summary>
    public sealed record RestoreObject(QuorumKey Key, VersionedObject Value) : Maintenance;

    public sealed record Restored(string? Error, long Hints) : Local;

    /// <summary>Starts a round of a replica change, unless it has started. The reply is <see cref="HandOverProgress"/>.</summary>
    public sealed record ContinueHandOver(long Epoch, long Round) : Maintenance;

    public sealed record HandOverProgress(StoreReport Report) : Local;
}
