using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Recipes;

/// <summary>The effect of a new register state on a waiting command.</summary>
/// <param name="Reply">The final reply, or null to keep waiting.</param>
/// <param name="IsWorthTrying">Whether a retry of the command may now succeed.</param>
internal readonly record struct RecipeWait(RecipeReply? Reply, bool IsWorthTrying = false)
{
    /// <summary>Whether the reply is one that the caller can wait on: a pending request, an empty queue or a raised barrier.</summary>
    public static bool CanEnd(string kind, RecipeCommand command, in RecipeReply reply) =>
        reply.Status is RecipeStatus.Waiting or RecipeStatus.Empty
        || string.Equals(kind, BarrierMachine.KindName, StringComparison.Ordinal)
        && command.Operation == RecipeOperation.Get && reply.Status == RecipeStatus.Ok;

    /// <summary>Evaluates a waiting command against a newer state.</summary>
    /// <param name="kind">The recipe's kind.</param>
    /// <param name="command">The waiting command.</param>
    /// <param name="since">The register's version when the wait began.</param>
    /// <param name="now">The current register.</param>
    public static RecipeWait Look(string kind, RecipeCommand command, long since, in Snapshot now) => new SeenRecipe(now).Look(kind, command, since);
}
