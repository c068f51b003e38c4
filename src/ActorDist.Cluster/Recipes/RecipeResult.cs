using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>The result of a recipe command.</summary>
/// <param name="Outcome">Whether the command was executed.</param>
/// <param name="Reply">If done, the recipe's reply, which may be a rejection.</param>
/// <param name="Version">If done, the register version that the reply is based on. 0 if it was never written.</param>
/// <param name="Error">If failed or unknown, a readable reason.</param>
public sealed record RecipeResult(OutcomeKind Outcome, RecipeReply Reply, long Version = 0, string? Error = null)
{
    /// <summary>Whether its idempotency key was used for another request; nothing was done.</summary>
    public bool IsKeyReused { get; init; }

    /// <summary>Whether this is the stored result of an earlier request with the same idempotency key.</summary>
    public bool IsReplay { get; init; }

    /// <inheritdoc cref="Registers.ConsensusAnswer.StepKeyPrefix"/>
    internal string? StepKeyPrefix { get; init; }

    /// <summary>Whether an earlier copy of the command, without an idempotency key, may have taken effect or still may.</summary>
    internal bool HasCopyInDoubt { get; init; }

    /// <summary>Whether it was done or granted.</summary>
    public bool IsOk => Outcome == OutcomeKind.Done && Reply.Status == RecipeStatus.Ok;

    /// <summary>Whether the command was executed and returned this status.</summary>
    public bool Is(RecipeStatus status) => Outcome == OutcomeKind.Done && Reply.Status == status;
}
