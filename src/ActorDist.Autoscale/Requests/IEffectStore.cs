using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;

namespace ActorDist.Autoscale.Requests;

/// <summary>Stores the effects of scaling requests, so that acknowledged requests survive a node failure.</summary>
internal interface IEffectStore
{
    /// <summary>Whether a write finds an earlier effect by itself, so that the entity need not read first.</summary>
    internal bool DetectsRepeats => false;

    /// <summary>Reads a request's effect. The read sees every previously acknowledged write.</summary>
    Task<EffectRead> ReadAsync(string requestId);

    /// <summary>Stores an effect unless its request ID already has one. Repeating the same effect changes nothing.</summary>
    Task<EffectWrite> WriteAsync(ScalingEffect effect);

    /// <summary>Lists effects in request ID order, including every previously acknowledged write.</summary>
    /// <param name="after">The ID to start after, or an empty string for the first page.</param>
    /// <param name="limit">The maximum number of effects, 1 to 1000.</param>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    Task<EffectPage> ListAsync(string after, int limit);
}

/// <summary>A page of effects in request ID order.</summary>
/// <param name="Effects">The effects. A page can be empty even if more pages follow.</param>
/// <param name="Next">The cursor for the next page, or null on the last page.</param>
internal sealed record EffectPage(IReadOnlyList<ScalingEffect> Effects, string? Next);

/// <summary>The result of reading an effect from a quorum.</summary>
/// <param name="Effect">The effect, or null if the request was not executed or the read failed.</param>
/// <param name="Error">Why the read failed, or null on success.</param>
internal sealed record EffectRead(ScalingEffect? Effect, string? Error = null)
{
    /// <summary>A successful read that found no effect.</summary>
    public static EffectRead Absent { get; } = new((ScalingEffect?)null);
}

/// <summary>The outcome of writing an effect.</summary>
internal enum EffectWriteStatus
{
    /// <summary>The effect is durable on a quorum.</summary>
    Written,

    /// <summary>The request ID already has a different effect. This one will never be written.</summary>
    Conflict,

    /// <summary>The effect was not written. A retry may succeed.</summary>
    Failed,

    /// <summary>The request was rejected, for example by its group. The effect was not written.</summary>
    Refused,

    /// <summary>The effect may have been written, or may still be.</summary>
    Unknown,
}

/// <summary>The result of writing an effect to a quorum.</summary>
/// <param name="Status">The outcome.</param>
/// <param name="Error">The reason for an unsuccessful outcome.</param>
/// <param name="Standing">The effect already stored under the request ID, on a conflict or a replay.</param>
internal sealed record EffectWrite(EffectWriteStatus Status, string? Error = null, ScalingEffect? Standing = null)
{
    /// <summary>A successful write.</summary>
    public static EffectWrite Written { get; } = new(EffectWriteStatus.Written);

    /// <summary>Creates the result for a request ID that already has a different effect.</summary>
    public static EffectWrite ConflictWith(ScalingEffect standing) => new(
        EffectWriteStatus.Conflict, standing.ConflictMessage, standing);

    /// <summary>The result for an ID that was executed before this attempt.</summary>
    internal static EffectWrite Replay(ScalingEffect asked, ScalingEffect standing) =>
        asked == standing ? Written with { Standing = standing } : ConflictWith(standing);

    internal static EffectWrite RejectedBy(string group, GroupOutcome outcome)
    {
        if (AbsentId.IsGroup(group))
            return new EffectWrite(EffectWriteStatus.Refused, "No single group had that name. Correct it, and use a new request ID.");

        var hint = outcome == GroupOutcome.NoSuchGroup ? " (missing or renamed)" : "";
        return new EffectWrite(
            EffectWriteStatus.Refused, $"Group {group} refused it: {outcome}{hint}. Nothing was done; use a new ID for the next try.");
    }
}
