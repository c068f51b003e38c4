namespace ActorDist.Core.Recipes.Fencing;

/// <summary>
/// A value protected by fencing tokens (kind <c>fenced</c>). A write is rejected if an earlier write had a higher token, so a paused client
/// that has lost its lock cannot overwrite its successor's data.
/// </summary>
internal sealed class FencedMachine() : RecipeMachine<FencedState>(KindName, RecipeOperation.Put)
{
    /// <summary>The key prefix: <c>fenced/name</c>.</summary>
    public const string KindName = "fenced";

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command) => CheckRange("the token", command.Token, 1, long.MaxValue);

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(FencedState state, RecipeCommand command, long version)
    {
        if (!new Fence(state.Token).Admit(command.Token))
            return Unchanged(RecipeStatus.Stale, state.Token);
        Invariant.Check(command.Token >= state.Token, "a fenced value's token never falls");
        (state.Token, state.Value) = (command.Token, command.Data);
        return Changed(RecipeStatus.Ok, command.Token);
    }
}
