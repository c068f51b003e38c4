using System.Security.Cryptography;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>What an engine is made of and its bounds.</summary>
/// <param name="Node">The node's name and its disk.</param>
/// <param name="Incarnation">Count of starts on it, raised on disk before the engine is made.</param>
/// <param name="Machines">State machines by kind.</param>
/// <param name="Settings">The configured limits.</param>
/// <param name="OnFatal">Ends the node; called at most once.</param>
internal sealed record EngineOptions(
    Member Node, long Incarnation, StateMachineSet Machines, RegisterSettings Settings, Action<Exception> OnFatal)
{
    /// <summary>Bounds of the wait after a conflict, in milliseconds: a round trip with a sync, and what a person does not notice.</summary>
    private const long ShortestBackoff = 4;

    private const long LongestBackoff = 200;

    /// <summary>Few: the promises of the others are found in their records, which costs less than to carry them through garbage collections.</summary>
    private const int PreparedRegisters = 1024;

    /// <summary>A few hundred bytes each.</summary>
    private const int ChosenMarks = 32 * 1024;

    /// <summary>Milliseconds: few registers that are in use rest so long, and each that does is written once more.</summary>
    private const long SaveChosenAfter = 10_000;

    /// <summary>Milliseconds: a page that looks at the same registers every second makes a quorum read them so seldom.</summary>
    private const long RepairAfter = 30_000;

    /// <summary>Milliseconds in which a client nearby has its answer and asks again.</summary>
    private const long GatherFor = 2;

    /// <summary>Milliseconds between two comparisons with each other replica.</summary>
    private const long CompareEvery = 1000;

    /// <summary>Identity of the disk.</summary>
    public ReplicaId Self => Node.Id;

    /// <summary>Session of the operation IDs of this start.</summary>
    public ulong Session { get; } = NewSession();

    /// <summary>What a quorum is.</summary>
    public IQuorumRule Quorums { get; init; } = new MajorityQuorum();

    /// <summary>A session that nothing else uses.</summary>
    public static ulong NewSession() => BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));

    /// <summary>Changes limits that have no setting. The simulator shrinks them.</summary>
    public Func<ReplicaOptions, ReplicaOptions> Adjust { get; init; } = static options => options;

    public ReplicaOptions ReplicaOptions(string cluster) => Adjust(new(
        Self, Incarnation, cluster, Machines, new JitteredBackoff(ShortestBackoff, LongestBackoff, Random.Shared.NextDouble))
    {
        Quorums = Quorums,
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
