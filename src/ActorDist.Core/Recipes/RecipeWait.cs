using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Recipes;

/// <summary>What one who waits makes of a newer state of the register.</summary>
/// <param name="Reply">The wait is over with this; null when it goes on.</param>
/// <param name="IsWorthTrying">Nothing was given, but the command may succeed now.</param>
public readonly record struct RecipeWait(RecipeReply? Reply, bool IsWorthTrying = false)
{
    /// <summary>Whether an answer means that waiting may change it.</summary>
    public static bool CanEnd(string kind, RecipeCommand command, in RecipeReply reply) =>
        reply.Status is RecipeStatus.Waiting or RecipeStatus.Empty
        || string.Equals(kind, BarrierMachine.KindName, StringComparison.Ordinal)
        && command.Operation == RecipeOperation.Get && reply.Status == RecipeStatus.Ok;

    /// <summary>Looks at a newer state.</summary>
    /// <param name="kind">The recipe.</param>
    /// <param name="command">What was asked, and is waited for.</param>
    /// <param name="since">Version of the register when it was answered.</param>
    /// <param name="now">The register as it is now.</param>
    public static RecipeWait Look(string kind, RecipeCommand command, long since, in Snapshot now) => new SeenRecipe(now).Look(kind, command, since);
}
