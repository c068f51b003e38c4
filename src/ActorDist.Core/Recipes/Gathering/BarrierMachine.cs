namespace ActorDist.Core.Recipes.Gathering;

/// <summary>
/// Kind <c>barrier</c>: blocks waiters while it is raised. It has no owner, so it stays raised until a client lifts it, even if the process
/// that raised it dies. Waiters hold no lease that a pause could lose.
/// </summary>
internal sealed class BarrierMachine() : RecipeMachine<BarrierState>(KindName, RecipeOperation.Set, RecipeOperation.Lift)
{
    /// <summary>The key prefix: <c>barrier/name</c>.</summary>
    public const string KindName = "barrier";

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(BarrierState state, RecipeCommand command, long version)
    {
        if (command.Operation == RecipeOperation.Set)
        {
            if (!state.IsEmpty)
                return Unchanged(RecipeStatus.Ok, state.RaisedAt);
            state.RaisedAt = version;
            return Changed(RecipeStatus.Ok, version);
        }

        if (state.IsEmpty)
            return Unchanged(RecipeStatus.NotFound);
        state.RaisedAt = 0;
        return Changed(RecipeStatus.Ok);
    }
}
