namespace ActorDist.Core.Recipes.Granting;

/// <summary>
/// Kind <c>rwlock</c>: one writer or many readers. Readers queue behind a waiting writer, so writers do not starve. Readers granted
/// together share a token, which is below every later writer's. The command's number is 1 to write and 0 to read. A paused reader may
/// overlap with a writer (see <see cref="GrantMachine"/>).
/// </summary>
internal sealed class ReadWriteLockMachine() : GrantMachine(KindName)
{
    /// <summary>The key prefix: <c>rwlock/name</c>.</summary>
    public const string KindName = "rwlock";

    /// <summary>Whether a holder or waiter is a writer.</summary>
    public static bool IsWriter(Contender contender) => contender.Permits == RecipeLimits.MaxContenders;

    /// <inheritdoc/>
    protected override int LimitOf(RecipeCommand command) => RecipeLimits.MaxContenders;

    /// <inheritdoc/>
    protected override int PermitsOf(RecipeCommand command) => command.Number == 1 ? RecipeLimits.MaxContenders : 1;
}
