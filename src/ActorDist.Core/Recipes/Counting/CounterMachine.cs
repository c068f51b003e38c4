namespace ActorDist.Core.Recipes.Counting;

/// <summary>
/// Kind <c>counter</c>: a 64-bit integer. An addition is applied at most once, even if it is retried with the same operation ID. An
/// addition that would overflow is rejected. Callers hold no lock, so a paused caller blocks no others.
/// </summary>
internal sealed class CounterMachine() : RecipeMachine<CounterState>(KindName, RecipeOperation.Add, RecipeOperation.Set)
{
    /// <summary>The key prefix: <c>counter/name</c>.</summary>
    public const string KindName = "counter";

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(CounterState state, RecipeCommand command, long version)
    {
        var added = unchecked(state.Value + command.Number);
        if (command.Operation == RecipeOperation.Add && (added < state.Value) != (command.Number < 0))
            return Unchanged(RecipeStatus.Overflow, number: state.Value);
        state.Value = command.Operation == RecipeOperation.Add ? added : command.Number;
        return Changed(RecipeStatus.Ok, version, state.Value);
    }
}
