using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus;

/// <summary>One request to a replica; answered exactly once by a <see cref="Completion"/>, unless the process dies.</summary>
/// <param name="Key">Which register.</param>
/// <param name="Purpose">What is asked.</param>
/// <param name="Command">The command, for <see cref="RequestPurpose.Command"/> and <see cref="RequestPurpose.StaleRead"/>.</param>
/// <param name="Deadline">Milliseconds of the caller's clock at which an answer comes anyway: failed or unknown.</param>
/// <param name="Tag">Given back with the completion, never looked at.</param>
public sealed record RegisterRequest(RegisterKey Key, RequestPurpose Purpose, Command? Command, long Deadline, object? Tag)
{
    /// <summary>The replica that handed it over and waits for the answer, if another did. Only speed hangs on it.</summary>
    public ReplicaId? HandedOverBy { get; init; }

    /// <summary>
    /// For a repair: the replicas that reported the newest state, as bits by position. The round needs the promise of one of them. If
    /// another disk has lost an acknowledged write, a quorum without them would overwrite its last copy.
    /// </summary>
    internal uint Holders { get; init; }

    /// <summary>For <see cref="RequestPurpose.Release"/>: the operations.</summary>
    public IReadOnlyList<OpId> Receipted { get; init; } = [];

    /// <summary>For <see cref="RequestPurpose.Restore"/>: the state.</summary>
    public RegisterState? Restored { get; init; }

    /// <summary>For <see cref="RequestPurpose.Restore"/>: whether the state is one of this very cluster, whose versions compare.</summary>
    public bool IsOfThisCluster { get; init; }

    /// <summary>
    /// For <see cref="RequestPurpose.Restore"/>: replaces only the content, and only at version <c>Expected</c>. The new version is at
    /// least <c>Min</c>.
    /// </summary>
    public (long Expected, long Min)? Replaces { get; init; }
}
