namespace ActorDist.Core.Membership;

/// <summary>A member's status in this node's gossip.</summary>
/// <param name="Key">The member.</param>
/// <param name="IsCounted">Whether it is Up, Leaving or Exiting. If so, it votes and counts towards majorities, even if suspected.</param>
/// <param name="IsUnreachable">Whether any node's failure detector suspects it.</param>
internal sealed record MemberStanding(MemberKey Key, bool IsCounted, bool IsUnreachable)
{
    /// <summary>Whether it is Exiting, so that the leader can remove it without a downing.</summary>
    internal bool IsExiting { get; init; }
}
