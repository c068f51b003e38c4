namespace ActorDist.Core.Recipes.Granting;

/// <summary>
/// Kind <c>semaphore</c>: grants up to a limit of permits at a time. While it is in use, a command with a different limit is rejected. A
/// paused holder's permits can be reassigned, so the limit can be exceeded unless the resource checks tokens (see
/// <see cref="GrantMachine"/>).
/// </summary>
internal sealed class SemaphoreMachine() : GrantMachine(KindName)
{
    /// <summary>The key prefix: <c>semaphore/name</c>.</summary>
    public const string KindName = "semaphore";

    /// <inheritdoc/>
    protected override int LimitOf(RecipeCommand command) => (int)Math.Clamp(command.Limit, 0, int.MaxValue);

    /// <inheritdoc/>
    protected override int PermitsOf(RecipeCommand command) => (int)Math.Clamp(command.Number, 0, int.MaxValue);
}
