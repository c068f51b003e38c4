namespace ActorDist.Core.Recipes.Gathering;

/// <summary>
/// Kind <c>group</c>: a list of members and their data. A member is listed until it leaves or its session ends. One that is paused beyond
/// its lease is removed but may still act as a member, and even a linearizable read can be outdated at once. Fence a member's actions with
/// its token, which rises with each join.
/// </summary>
internal sealed class GroupMachine() : RosterMachine(KindName)
{
    /// <summary>The key prefix: <c>group/name</c>.</summary>
    public const string KindName = "group";

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Join(RosterState state, RecipeCommand command, long version, int place)
    {
        if (place < 0)
        {
            return state.AttendeeList.Count < RecipeLimits.MaxMembers
                ? Add(state, command, version, RecipeStatus.Ok)
                : Unchanged(RecipeStatus.Full, number: RecipeLimits.MaxMembers);
        }

        var member = state.AttendeeList[place];
        if (member.Data.Span.SequenceEqual(command.Data.Span))
            return Unchanged(RecipeStatus.Ok, member.Token, state.AttendeeList.Count);
        state.AttendeeList[place] = member with { Data = command.Data };
        return Changed(RecipeStatus.Ok, member.Token, state.AttendeeList.Count);
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Left(RosterState state, RecipeStatus status, bool isChanged) =>
        isChanged ? Changed(status, number: state.AttendeeList.Count) : Unchanged(status);
}
