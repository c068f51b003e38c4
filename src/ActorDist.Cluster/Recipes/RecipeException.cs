using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Recipes;

/// <summary>A recipe operation did not succeed. <see cref="Result"/> tells whether it may have had an effect.</summary>
/// <param name="what">A description of the recipe, for the message.</param>
/// <param name="result">The command's result.</param>
internal sealed class RecipeException(string what, RecipeResult result) : Exception($"{what}: {Reason(result)}")
{
    /// <summary>How the command ended.</summary>
    public RecipeResult Result => result;

    private static string Reason(RecipeResult result) => result.Outcome == OutcomeKind.Done
        ? RecipeWords.Of(result.Reply)
        : $"{result.Outcome.ToString().ToLowerInvariant()}: {result.Error}";
}
