namespace ActorDist.Core.Recipes.Granting;

/// <summary>
/// Kind <c>lock</c>: a fair mutex, re-entrant if the command requests it. See <see cref="GrantMachine"/> for paused holders.
/// </summary>
internal sealed class LockMachine() : GrantMachine(KindName)
{
    /// <summary>The key prefix: <c>lock/name</c>.</summary>
    public const string KindName = "lock";

    /// <inheritdoc/>
    protected override int LimitOf(RecipeCommand command) => 1;

    /// <inheritdoc/>
    protected override int PermitsOf(RecipeCommand command) => 1;
}
