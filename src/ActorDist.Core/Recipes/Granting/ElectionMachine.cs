namespace ActorDist.Core.Recipes.Granting;

/// <summary>
/// Kind <c>election</c>: a queue of candidates. The first leads until it resigns or its session ends, and may publish a value such as its
/// address. Its fencing token is the term. A paused leader may not know that it was replaced, so its requests must carry the term and
/// recipients must reject older terms (see <see cref="GrantMachine"/>).
/// </summary>
internal sealed class ElectionMachine() : GrantMachine(KindName, RecipeOperation.Proclaim)
{
    /// <summary>The key prefix: <c>election/name</c>.</summary>
    public const string KindName = "election";

    /// <inheritdoc/>
    protected override int LimitOf(RecipeCommand command) => 1;

    /// <inheritdoc/>
    protected override int PermitsOf(RecipeCommand command) => 1;
}
