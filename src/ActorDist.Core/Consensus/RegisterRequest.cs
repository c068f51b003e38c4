using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus;

/// <summary>A request to a replica. It gets exactly one <see cref="Completion"/>, unless the process dies.</summary>
/// <param name="Key">The register.</param>
/// <param name="Purpose">The kind of request.</param>
/// <param name="Command">The command, for <see cref="RequestPurpose.Command"/> and <see cref="RequestPurpose.StaleRead"/>.</param>
/// <param name="Deadline">When it times out as failed or unknown, in milliseconds of the caller's clock.</param>
/// <param name="Tag">Caller state, returned with the completion.</param>
internal sealed record RegisterRequest(RegisterKey Key, RequestPurpose Purpose, Command? Command, long Deadline, object? Tag)
{
    /// <summary>The replica that forwarded the request, if any. It affects only performance.</summary>
    public ReplicaId? HandedOverBy { get; init; }

    /// <summary>
    /// For a repair: the replicas that reported the newest state, as bits by position. The round needs the promise of one of them. If
    /// another disk has lost an acknowledged write, a quorum without them would overwrite its last copy.
    /// </summary>
    internal uint Holders { get; init; }

    /// <summary>For <see cref="RequestPurpose.Release"/>: the operations.</summary>
    public IReadOnlyList<OpId> Archived { get; init; } = [];

    /// <summary>For <see cref="RequestPurpose.Restore"/>: the state.</summary>
    public RegisterState? Restored { get; init; }

    /// <summary>
    /// For <see cref="RequestPurpose.Restore"/>: whether the backup came from this cluster, so that versions are comparable.
    /// </summary>
    public bool IsOfThisCluster { get; init; }

    /// <summary>
    /// For <see cref="RequestPurpose.Restore"/>: replaces only the content, and only at version <c>Expected</c>. The new version is at
    /// least <c>Min</c>.
    /// </summary>
    public (long Expected, long Min)? Replaces { get; init; }
}
