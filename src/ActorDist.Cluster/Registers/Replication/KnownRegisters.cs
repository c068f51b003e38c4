using ActorDist.Cluster.Engines;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// Reads the locally known encoded states of some registers, which are empty if unknown. It does not wait for a sync, so the caller must
/// validate them against the registers.
/// </summary>
internal sealed class KnownRegisters(IReadOnlyCollection<RegisterKey> keys)
    : TaskCompletionSource<ReadOnlyMemory<byte>[]>(TaskCreationOptions.RunContinuationsAsynchronously), IEngineInput<ReplicaEngine>
{
    /// <inheritdoc/>
    public void Handle(ReplicaEngine engine, long now) =>
        SetResult([.. keys.Select(key => engine.Trusted is { } replica ? replica.KnownNewest(key) : default)]);
}
