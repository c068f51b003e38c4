namespace ActorDist.Core.Membership;

/// <summary>A member's status in this node's gossip.</summary>
/// <param name="Key">The member.</param>
/// <param name="IsCounted">Whether it is Up, Leaving or Exiting. If so, it votes and counts towards majorities, even if suspected.</param>
/// <param name="IsUnreachable">Whether any node's failure detector suspects it.</param>
public sealed record MemberStanding(MemberKey Key, bool IsCounted, bool IsUnreachable)
{
    /// <summary>Whether it has announced that it has finished leaving. It then runs no shard or singleton.</summary>
    internal bool HasExited { get; init; }
}
