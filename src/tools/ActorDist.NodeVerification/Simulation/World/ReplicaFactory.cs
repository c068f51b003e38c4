using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Proposing;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.NodeVerification.Simulation.World;

/// <summary>Creates a run's replicas. Mutants override its hooks, so that the production replica needs no test switches.</summary>
internal class ReplicaFactory
{
    /// <summary>The cluster's name in every message.</summary>
    public const string Cluster = "simulated";

    private static readonly StateMachineSet Machines = new(new RegisterStateMachine(), new ConfigurationStateMachine());

    /// <summary>The factory of unmodified replicas.</summary>
    public static ReplicaFactory Correct { get; } = new();

    /// <summary>A replica for a node that starts.</summary>
    public Replica Create(SimulatedNode node, SimulatedWorld world)
    {
        var options = new ReplicaOptions(
            node.Disk.Id, IncarnationOf(node), Cluster, Machines, new JitteredBackoff(4, 100, world.Random.Unit))
        {
            ResendAfter = 40,
            WidenReadAfter = 12,
            NoticeAfter = 10,
            // Disable the cache of prepared registers on half of the nodes, so that they rely on their stored promises.
            PreparedRegisters = node.Index % 2 * 2,
            ChosenMarks = 8,
            SaveChosenAfter = 50,
            RepairAfter = 50,
            CompareEvery = 100,
            DigestBuckets = 4,
            GatherFor = 2,
            PageRegisters = 2,
        };
        return new Replica(Options(options, world), Store(node.Disk));
    }

    /// <summary>Lets a mutant alter an incoming client command.</summary>
    public virtual Command OnTheWayIn(Command command) => command;

    /// <summary>Lets a mutant alter an incoming peer message.</summary>
    public virtual Envelope OnTheWayIn(Envelope envelope) => envelope;

    /// <summary>The incarnation number of a starting replica.</summary>
    protected virtual long IncarnationOf(SimulatedNode node) => node.Incarnation;

    /// <summary>The replica's options.</summary>
    protected virtual ReplicaOptions Options(ReplicaOptions options, SimulatedWorld world) => options;

    /// <summary>The replica's view of its disk.</summary>
    protected virtual IAcceptorStore Store(SimulatedDisk disk) => disk;
}
