using System.Collections.Immutable;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Merging;

/// <summary>
/// Makes the replicator merge one of Akka's sets or maps with <see cref="ObservedRemove"/>, and prune its counters without overflow. It
/// exists only in memory: the disk and the wire have Akka's format.
/// </summary>
/// <remarks>
/// Akka's delta for a removal carries the sender's whole version vector. Its receiver then treats additions that it has not received yet as
/// removed. So the delta is the whole state instead, and large states spread by gossip. Counters keep their own deltas.
/// </remarks>
internal class CorrectedState : IDeltaReplicatedData, IRemovedNodePruning, IReplicatedDataSerialization
{
    private readonly IReplicatedDelta? _delta;

    private CorrectedState(IReplicatedData plain, IReplicatedDelta? delta = null) => (Plain, _delta) = (plain, delta);

    public IReplicatedDelta Delta => _delta!;

    public ImmutableHashSet<UniqueAddress> ModifiedByNodes => ((IRemovedNodePruning)Plain).ModifiedByNodes;

    private IReplicatedData Plain { get; }

    public static bool Covers(IReplicatedData state) => ObservedRemove.Covers(state) || AkkaCounters.IsCounter(state);

    /// <summary>Wraps a state that needs the correction, and returns any other unchanged.</summary>
    public static IReplicatedData Wrap(IReplicatedData state, bool sendsDelta = false)
    {
        if (!Covers(state))
            return state;
        var changed = (IDeltaReplicatedData)state;
        var plain = changed.ResetDelta();
        if (!sendsDelta)
            return new CorrectedState(plain);
        return new CorrectedState(plain, AkkaCounters.IsCounter(state) ? changed.Delta : new Snapshot(plain));
    }

    public static IReplicatedData Unwrap(IReplicatedData state) => state is CorrectedState corrected ? corrected.Plain : state;

    public virtual IReplicatedData Merge(IReplicatedData other) => AkkaCounters.IsCounter(Plain)
        ? new CorrectedState(Plain.Merge(Unwrap(other)))
        : new CorrectedState(ObservedRemove.Merge(Plain, Unwrap(other)));

    public IReplicatedData MergeDelta(IReplicatedDelta delta) => Merge(delta);

    public IReplicatedData ResetDelta() => new CorrectedState(Plain);

    public bool NeedPruningFrom(UniqueAddress removedNode) => ((IRemovedNodePruning)Plain).NeedPruningFrom(removedNode);

    public IReplicatedData Prune(UniqueAddress removedNode, UniqueAddress collapseInto)
    {
        var fits = AkkaCounters.CanCollapse(Plain, removedNode, collapseInto);
        var heir = fits ? collapseInto : PruningHeir.Unused(removedNode, ModifiedByNodes);
        return Wrap(ObservedRemove.Prune(Plain, removedNode, heir));
    }

    public IReplicatedData PruningCleanup(UniqueAddress removedNode) => Wrap(((IRemovedNodePruning)Plain).PruningCleanup(removedNode));

    public override string? ToString() => Plain.ToString();

    /// <summary>
    /// A delta that holds the whole state. Merging keeps only the later delta, because the replicator combines one node's deltas in order.
    /// </summary>
    private sealed class Snapshot(IReplicatedData plain) : CorrectedState(plain), IReplicatedDelta
    {
        public IDeltaReplicatedData Zero => new CorrectedState(Plain);

        public override IReplicatedData Merge(IReplicatedData other) => other;
    }
}
