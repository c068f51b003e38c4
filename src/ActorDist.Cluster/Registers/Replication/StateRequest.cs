using ActorDist.Cluster.Engines;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>Reads a register's complete state, or restores one from a backup unless the register is newer.</summary>
/// <param name="key">The register.</param>
/// <param name="restored">The state to restore, or null to read.</param>
/// <param name="isOfThisCluster">Whether this cluster wrote the backup.</param>
/// <param name="timeout">The operation timeout.</param>
internal sealed class StateRequest(RegisterKey key, RegisterState? restored, bool isOfThisCluster, TimeSpan timeout)
    : TaskCompletionSource<Outcome>(TaskCreationOptions.RunContinuationsAsynchronously), IEngineInput<ReplicaEngine>
{
    /// <summary>Whether it changes nothing.</summary>
    public bool IsRead => restored is null;

    /// <inheritdoc cref="RegisterRequest.Replaces"/>
    public (long Expected, long Min)? Replaces { get; init; }

    /// <inheritdoc/>
    public void Handle(ReplicaEngine engine, long now) => engine.Take(this, now);

    /// <summary>Converts this to a request for the local replica.</summary>
    public RegisterRequest AsRequest(long now) => new(
        key, IsRead ? RequestPurpose.Inspect : RequestPurpose.Restore, Command: null, now + (long)timeout.TotalMilliseconds, this)
    {
        Restored = restored,
        Replaces = Replaces,
        IsOfThisCluster = isOfThisCluster,
    };
}
