namespace ActorDist.Core.Membership;

/// <summary>The inputs and outputs of <see cref="CrashEvidence"/>.</summary>
internal static class EvidenceProtocol
{
    /// <summary>The base type of input events.</summary>
    public abstract record Input;

    /// <summary>The membership in gossip changed.</summary>
    /// <param name="Members">All members, this one among them, in the order of their addresses, which is the same on every node.</param>
    public sealed record MembersChanged(IReadOnlyList<MemberStanding> Members) : Input;

    /// <summary>A connection to a member ended, or could not be made.</summary>
    /// <param name="Member">The member.</param>
    /// <param name="Reason">What was seen, in words.</param>
    public sealed record ConnectionLost(MemberKey Member, string Reason) : Input;

    /// <summary>A probe ended.</summary>
    /// <param name="Member">The member that was looked for.</param>
    /// <param name="Attempt">The number that <see cref="Probe"/> gave it.</param>
    /// <param name="Result">How it ended.</param>
    public sealed record Probed(MemberKey Member, int Attempt, ProbeResult Result) : Input;

    /// <summary>A member's vote arrived.</summary>
    /// <param name="From">The voter.</param>
    /// <param name="About">The member voted on.</param>
    /// <param name="Finding">What the voter found.</param>
    public sealed record VoteReceived(MemberKey From, MemberKey About, Finding Finding) : Input;

    /// <summary>A member answered <see cref="AskForLife"/>.</summary>
    /// <param name="Member">The member.</param>
    /// <param name="Round">The round that it was asked in.</param>
    public sealed record LifeSign(MemberKey Member, int Round) : Input;

    /// <summary>A member says that it has finished leaving, or has given up waiting for that. Its process is about to end.</summary>
    /// <param name="Member">The member.</param>
    internal sealed record ExitAnnounced(MemberKey Member) : Input;

    /// <summary>A member says that it has downed another one.</summary>
    /// <param name="By">The deciding member.</param>
    /// <param name="About">The member that it downed.</param>
    public sealed record DecisionReceived(MemberKey By, MemberKey About) : Input;

    /// <summary>A timer tick, due at <see cref="CrashEvidence.NextTick"/>. Extra ticks are harmless.</summary>
    public sealed record Tick : Input
    {
        /// <summary>The singleton instance.</summary>
        public static Tick Instance { get; } = new();
    }

    /// <summary>The base type of actions for the caller to perform.</summary>
    public abstract record Output;

    /// <summary>Connect once to the member's probe port. Always reply with <see cref="Probed"/> and the same attempt number.</summary>
    public sealed record Probe(MemberKey Member, int Attempt) : Output;

    /// <summary>Send the member a liveness request. Its reply arrives as a <see cref="LifeSign"/> with the same round.</summary>
    public sealed record AskForLife(MemberKey Member, int Round) : Output;

    /// <summary>Send a finding about a member to all other members.</summary>
    public sealed record CastVote(MemberKey About, Finding Finding) : Output;

    /// <summary>Mark the member terminated and down it, on this node alone, and tell the others.</summary>
    /// <param name="Member">The member.</param>
    public sealed record TerminateAndDown(MemberKey Member) : Output;
}
