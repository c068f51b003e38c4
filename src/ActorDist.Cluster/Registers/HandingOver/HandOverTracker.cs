using ActorDist.Core.Consensus.Reconfiguring;

namespace ActorDist.Cluster.Registers.HandingOver;

/// <summary>The handover progress of a replica set change that this node drives. Thread-safe.</summary>
internal sealed class HandOverTracker
{
    private HandOverStep _step = new();
    private long _forcedEpoch;

    /// <summary>The condition that the change is waiting for, or null.</summary>
    public string? WaitsFor => Volatile.Read(ref _step).WaitsFor;

    /// <summary>Replicas that the last change could not reach.</summary>
    public IReadOnlyList<string> PassedOver => Volatile.Read(ref _step).PassedOver;

    /// <summary>The joint epoch of the last change for which an operator accepted the loss of writes, or 0.</summary>
    public long ForcedEpoch
    {
        get => Volatile.Read(ref _forcedEpoch);
        set => Volatile.Write(ref _forcedEpoch, value);
    }

    /// <summary>Publishes the latest progress.</summary>
    public void Show(HandOverStep step) => Volatile.Write(ref _step, step);
}
