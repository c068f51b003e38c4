using ActorDist.Cluster.Engines;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>Reads the state of a register as a whole, or has it taken over from a backup where the register does not know better.</summary>
/// <param name="key">The register.</param>
/// <param name="restored">The state of the backup; null to read.</param>
/// <param name="isOfThisCluster">Whether the backup is one of this very cluster.</param>
/// <param name="timeout">How long it may take.</param>
internal sealed class StateRequest(RegisterKey key, RegisterState? restored, bool isOfThisCluster, TimeSpan timeout)
    : TaskCompletionSource<Outcome>(TaskCreationOptions.RunContinuationsAsynchronously), IEngineInput<ReplicaEngine>
{
    /// <summary>Whether it changes nothing.</summary>
    public bool IsRead => restored is null;

    /// <inheritdoc cref="RegisterRequest.Replaces"/>
    public (long Expected, long Min)? Replaces { get; init; }

    /// <inheritdoc/>
    public void Handle(ReplicaEngine engine, long now) => engine.Take(this, now);

    /// <summary>As a request to this node's own replica.</summary>
    public RegisterRequest AsRequest(long now) => new(
        key, IsRead ? RequestPurpose.Inspect : RequestPurpose.Restore, Command: null, now + (long)timeout.TotalMilliseconds, this)
    {
        Restored = restored,
        Replaces = Replaces,
        IsOfThisCluster = isOfThisCluster,
    };
}
