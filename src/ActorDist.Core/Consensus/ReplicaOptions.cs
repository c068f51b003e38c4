using ActorDist.Core.Consensus.Proposing;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Core.Consensus;

/// <summary>A replica's identity, dependencies and limits.</summary>
/// <param name="Self">The ID of its disk.</param>
/// <param name="Incarnation">The disk's start count, incremented durably before the replica is created.</param>
/// <param name="Cluster">Messages from other clusters are dropped.</param>
/// <param name="Machines">The state machines by kind, in addition to the built-in ones.</param>
/// <param name="Backoff">The delay after a conflict.</param>
internal sealed record ReplicaOptions(ReplicaId Self, long Incarnation, string Cluster, StateMachineSet Machines, IBackoff Backoff)
{
    /// <summary>The quorum rule.</summary>
    public IQuorumRule Quorums { get; init; } = new MajorityQuorum();

    /// <summary>Decides whether a read needs a write-back.</summary>
    public IReadRule Reads { get; init; } = new UnanimousRead();

    /// <summary>
    /// Whether the disk must pass the rollback check first. Until <see cref="Replica.Trust"/>, the replica neither votes nor proposes.
    /// </summary>
    public bool IsReturning { get; init; }

    /// <summary>
    /// Whether other stores share the replica set. If so, a change waits in <see cref="ReconfigurationPhase.HandingOver"/> until
    /// <see cref="Replica.HandedOver"/> is called.
    /// </summary>
    public bool HasOtherStores { get; init; }

    /// <summary>Milliseconds before a request is resent. The delay doubles after each timeout.</summary>
    public long ResendAfter { get; init; } = 100;

    /// <summary>Milliseconds before a read also asks the replicas outside its initial quorum.</summary>
    public long WidenReadAfter { get; init; } = 20;

    /// <summary>One-round reads tried before a register whose replicas disagree is written back.</summary>
    public int ReadAttempts { get; init; } = 2;

    /// <summary>
    /// Maximum commands per round. The default is half of a register's deduplication capacity, so that a round does not evict the previous
    /// round's records.
    /// </summary>
    public int MaxBatch { get; init; } = RegisterState.MaxOperations / 2;

    /// <summary>The most operations without an idempotency key that a register remembers. Simulations lower it.</summary>
    public int RememberedOperations { get; init; } = RegisterState.MaxOperations;

    /// <summary>The acknowledgements for which a write drops records. If null, the records stay until they are archived.</summary>
    internal IKnownClients? Clients { get; init; }

    /// <summary>Reads the Unix time in microseconds, at which fencing tokens start. If null, they start at 1.</summary>
    internal Func<long>? WallTime { get; init; }

    /// <summary>
    /// How long a busy register may delay its next round to batch follow-up requests from the previous round's clients, in milliseconds.
    /// Null disables the delay.
    /// </summary>
    public long? GatherFor { get; init; }

    /// <summary>Maximum number of idle registers whose state and prepared ballot are cached.</summary>
    public int PreparedRegisters { get; init; } = 32 * 1024;

    /// <summary>Maximum bytes of state in that cache.</summary>
    public long PreparedBytes { get; init; } = 16 * 1024 * 1024;

    /// <summary>Maximum number of requests that wait for the round of one register; more are refused.</summary>
    public int MaxWaiting { get; init; } = 4 * 1024;

    /// <summary>Maximum number of registers whose chosen ballot is cached for stale reads.</summary>
    public int ChosenMarks { get; init; } = 128 * 1024;

    /// <summary>Idle milliseconds after which a register's chosen ballot is persisted. If null, the next stale read persists it.</summary>
    public long? SaveChosenAfter { get; init; }

    /// <summary>
    /// A stale read triggers a background quorum read unless the state was confirmed within this many milliseconds. Null disables read
    /// repair.
    /// </summary>
    public long? RepairAfter { get; init; }

    /// <summary>Milliseconds between comparisons with the other replicas, which repair missed writes. Null disables them.</summary>
    public long? CompareEvery { get; init; }

    /// <summary>The number of hashes in such a comparison. It must be the same on all replicas.</summary>
    public int DigestBuckets { get; init; } = 1024;

    /// <summary>Milliseconds that a notice of a chosen ballot may wait for others to share its message.</summary>
    public long NoticeAfter { get; init; } = 20;

    /// <summary>Maximum number of registers in a page when a replica copies.</summary>
    public int PageRegisters { get; init; } = 256;

    /// <summary>Bytes of state after which a page ends; it holds at least one register.</summary>
    public int PageBytes { get; init; } = 64 * 1024;
}
