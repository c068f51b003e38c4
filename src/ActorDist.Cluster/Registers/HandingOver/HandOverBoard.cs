using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.HandingOver;

/// <summary>How the hand-over of a change that this node drives stands, for whoever watches it. May be used by any thread.</summary>
internal sealed class HandOverBoard
{
    private HandOverStep _step = new();

    /// <summary>What the change waits for; null for nothing.</summary>
    public string? WaitsFor => Volatile.Read(ref _step).WaitsFor;

    /// <summary>Replicas that the last change could not reach.</summary>
    public IReadOnlyList<string> PassedOver => Volatile.Read(ref _step).PassedOver;

    /// <summary>Takes over how it stands.</summary>
    public void Show(HandOverStep step) => Volatile.Write(ref _step, step);
}
