using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Harness.Runs;

/// <summary>A completed operation, for live display.</summary>
/// <param name="Store">The store's name.</param>
/// <param name="Node">The node that it went to.</param>
/// <param name="Key">The object.</param>
/// <param name="Input">The request.</param>
/// <param name="Outcome">How it ended.</param>
/// <param name="Output">The reply, if any.</param>
/// <param name="Began">The call time in nanoseconds since the run's start.</param>
/// <param name="Ended">When it ended.</param>
internal sealed record SeenOperation(
    string Store, string Node, string Key, CasRegisterInput Input, OperationOutcome Outcome, CasRegisterOutput Output, long Began, long Ended)
{
    /// <summary>Whether it is a read that missed an acknowledged write.</summary>
    public bool IsStale { get; init; }

    /// <summary>The operation on the timeline.</summary>
    public Mark ToMark() => new(
        Began / 1e9, MarkKind.Operation, Store, Node,
        Input.Function == CasRegisterFunction.Read ? $"read {Output.Value}" : $"{Input.Function.ToString().ToLowerInvariant()} {Input.Value}",
        IsStale ? "stale" : Outcome switch { OperationOutcome.Ok => "ok", OperationOutcome.Failed => "failed", _ => "unknown" }, Until: Ended / 1e9);
}
