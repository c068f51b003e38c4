using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Fencing;

namespace ActorDist.Mutants.Recipes;

/// <summary>Broken: a fenced resource takes any token, however old.</summary>
internal sealed class UnfencedMachine() : RecipeMachine<FencedState>(FencedMachine.KindName, RecipeOperation.Put)
{
    protected override void Check(RecipeCommand command) => CheckRange("the token", command.Token, 1, long.MaxValue);

    protected override (RecipeReply Reply, bool IsChanged) Change(FencedState state, RecipeCommand command, long version)
    {
        (state.Token, state.Value) = (command.Token, command.Data);
        return Changed(RecipeStatus.Ok, command.Token);
    }
}
