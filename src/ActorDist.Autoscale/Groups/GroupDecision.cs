namespace ActorDist.Autoscale.Groups;

/// <summary>The result of applying a command to a group.</summary>
/// <param name="Outcome">Success, or the reason for a rejection.</param>
/// <param name="Group">The resulting state, or null if the group does not exist afterwards.</param>
internal readonly record struct GroupDecision(GroupOutcome Outcome, GroupState? Group)
{
    /// <summary>Whether the command deleted the group.</summary>
    public bool IsGone { get; init; }

    /// <summary>A rejection that leaves the group unchanged.</summary>
    public static GroupDecision Refused(GroupOutcome outcome, GroupState group) => new(outcome, group);

    public static GroupDecision Done(GroupState group) => new(GroupOutcome.Done, group);
}
