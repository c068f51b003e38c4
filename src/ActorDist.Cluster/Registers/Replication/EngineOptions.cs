using System.Security.Cryptography;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Proposing;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>The identity and limits of a replica engine.</summary>
/// <param name="Node">The node's name and replica ID.</param>
/// <param name="Incarnation">The node's start count, durably incremented before the engine is created.</param>
/// <param name="Machines">State machines by kind.</param>
/// <param name="Settings">The configured limits.</param>
/// <param name="OnFatal">Stops the node. Called at most once.</param>
internal sealed record EngineOptions(
    Member Node, long Incarnation, StateMachineSet Machines, RegisterSettings Settings, Action<Exception> OnFatal)
{
    /// <summary>
    /// The backoff range after a conflict, in milliseconds: from one round trip with an fsync, up to a delay that users do not notice.
    /// </summary>
    private const long ShortestBackoff = 4;

    private const long LongestBackoff = 200;

    /// <summary>
    /// The number of prepared registers to cache. It is small, because reloading a promise from its record costs less than the GC work of
    /// caching it.
    /// </summary>
    private const int PreparedRegisters = 256;

    /// <summary>The number of registers whose freshness is tracked for stale reads. Each entry takes a few hundred bytes.</summary>
    private const int ChosenMarks = 32 * 1024;

    /// <summary>
    /// Idle milliseconds before a register's chosen ballot is saved. That costs an extra write, which active registers rarely incur.
    /// </summary>
    private const long SaveChosenAfter = 10_000;

    /// <summary>
    /// Milliseconds between quorum reads triggered by stale reads. It limits the load from a dashboard that polls every second.
    /// </summary>
    private const long RepairAfter = 30_000;

    /// <summary>The batching delay in milliseconds: enough for a nearby client to get its reply and send its next request.</summary>
    private const long GatherFor = 2;

    /// <summary>Milliseconds between two comparisons with each other replica.</summary>
    private const long CompareEvery = 1000;

    /// <summary>This node's replica ID.</summary>
    public ReplicaId Self => Node.Id;

    /// <summary>The session part of this incarnation's operation IDs.</summary>
    public ulong Session { get; } = NewSession();

    /// <summary>The rule that defines a quorum.</summary>
    public IQuorumRule Quorums { get; init; } = new MajorityQuorum();

    public KnownClients Clients { get; } = new();

    /// <summary>Returns a random session number.</summary>
    public static ulong NewSession() => BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    /// <summary>Changes limits that have no setting. The simulator shrinks them.</summary>
    public Func<ReplicaOptions, ReplicaOptions> Adjust { get; init; } = static options => options;

    public ReplicaOptions ReplicaOptions(string cluster) => Adjust(new(
        Self, Incarnation, cluster, Machines, new JitteredBackoff(ShortestBackoff, LongestBackoff, Random.Shared.NextDouble))
    {
        Quorums = Quorums,
        Clients = Clients,
        WallTime = static () => KnownClients.WallTime,
        HasOtherStores = true,
        IsReturning = true,
        MaxWaiting = Settings.MaxWaiting,
        PreparedRegisters = PreparedRegisters,
        ChosenMarks = ChosenMarks,
        SaveChosenAfter = SaveChosenAfter,
        RepairAfter = RepairAfter,
        CompareEvery = CompareEvery,
        GatherFor = GatherFor,
        PreparedBytes = Settings.PreparedBytes,
    });
}
