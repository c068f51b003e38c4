namespace ActorDist.Core.Recipes.Gathering;

/// <summary>
/// Kind <c>double-barrier</c>: members wait until a given number have entered, and again until all have left. A member whose session ends
/// is removed, so the others do not wait for it. A member paused beyond its lease may therefore still be working when the others proceed.
/// Fence its effects (see <see cref="Granting.GrantMachine"/>), for example with the token that it received on entry.
/// </summary>
internal sealed class DoubleBarrierMachine() : RosterMachine(KindName)
{
    /// <summary>The key prefix: <c>double-barrier/name</c>.</summary>
    public const string KindName = "double-barrier";

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
        base.Check(command);
        if (command.Operation == RecipeOperation.Join)
            CheckRange("the count", command.Number, 1, RecipeLimits.MaxMembers);
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Join(RosterState state, RecipeCommand command, long version, int place)
    {
        if (!state.IsEmpty && state.Count != command.Number)
            return Unchanged(RecipeStatus.Mismatch, number: state.Count);
        if (place >= 0)
        {
            return Unchanged(
                state.IsOpen ? RecipeStatus.Ok : RecipeStatus.Waiting, state.AttendeeList[place].Token, state.AttendeeList.Count);
        }

        if (!state.IsEmpty && state.IsOpen)
            return Unchanged(RecipeStatus.Busy, number: state.AttendeeList.Count);
        state.Count = (int)command.Number;
        state.IsOpen = state.AttendeeList.Count + 1 == state.Count;
        return Add(state, command, version, state.IsOpen ? RecipeStatus.Ok : RecipeStatus.Waiting);
    }

    /// <inheritdoc/>
    protected override bool IsServed(RosterState state) => state.IsOpen;

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Left(RosterState state, RecipeStatus status, bool isChanged)
    {
        var left = status == RecipeStatus.Ok && state.AttendeeList.Count > 0 && state.IsOpen ? RecipeStatus.Waiting : status;
        return isChanged ? Changed(left, number: state.AttendeeList.Count) : Unchanged(left, number: state.AttendeeList.Count);
    }
}
