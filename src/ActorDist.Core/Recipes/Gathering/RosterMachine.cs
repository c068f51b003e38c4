namespace ActorDist.Core.Recipes.Gathering;

/// <summary>
/// The base of groups and double barriers. A name belongs to one session at a time, which detects two processes configured with the same
/// name. A member's token is the register's version when it joined.
/// </summary>
/// <param name="kind">The key prefix.</param>
internal abstract class RosterMachine(string kind)
    : RecipeMachine<RosterState>(kind, RecipeOperation.Join, RecipeOperation.Leave, RecipeOperation.Evict)
{
    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
        if (command.Operation == RecipeOperation.Evict)
            _ = SessionId.Parse(command.Session);
        else
            CheckContender(command, isNamed: true);
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(RosterState state, RecipeCommand command, long version)
    {
        if (command.Operation == RecipeOperation.Evict)
        {
            return state.AttendeeList.RemoveAll(attendee => string.Equals(attendee.Session, command.Session, StringComparison.Ordinal)) > 0
                ? Changed(RecipeStatus.Ok)
                : Unchanged(RecipeStatus.NotHeld);
        }

        var place = state.Find(command.Name);
        if (place >= 0 && !state.IsOf(place, command.Session))
            return Unchanged(RecipeStatus.Duplicate);
        if (command.Operation == RecipeOperation.Join)
            return Join(state, command, version, place);
        if (place < 0)
            return Left(state, RecipeStatus.NotHeld, isChanged: false);
        if (command.NoWait && IsServed(state))
            return Unchanged(RecipeStatus.Ok, state.AttendeeList[place].Token, state.AttendeeList.Count);
        state.AttendeeList.RemoveAt(place);
        return Left(state, RecipeStatus.Ok, isChanged: true);
    }

    /// <summary>Handles a new or repeated join.</summary>
    /// <param name="state">The state.</param>
    /// <param name="command">The join command.</param>
    /// <param name="version">The register's next version.</param>
    /// <param name="place">The member's index, or -1 if it is new.</param>
    protected abstract (RecipeReply Reply, bool IsChanged) Join(RosterState state, RecipeCommand command, long version, int place);

    /// <summary>
    /// Whether the members' wait is over, so that a leave with <see cref="RecipeCommand.NoWait"/> can no longer cancel it.
    /// </summary>
    protected virtual bool IsServed(RosterState state) => false;

    /// <summary>Builds the reply to a leave.</summary>
    protected abstract (RecipeReply Reply, bool IsChanged) Left(RosterState state, RecipeStatus status, bool isChanged);

    /// <summary>Adds a new member.</summary>
    protected static (RecipeReply Reply, bool IsChanged) Add(RosterState state, RecipeCommand command, long version, RecipeStatus status)
    {
        state.AttendeeList.Add(new Attendee(command.Session, command.Name, version, command.Data));
        return Changed(status, version, state.AttendeeList.Count);
    }
}
