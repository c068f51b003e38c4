using ActorDist.Core.Membership;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>The messages of the crash detection protocol.</summary>
internal static class EvidenceMessages
{
    /// <summary>A remote message, serialized by <see cref="MembershipSerializer"/>.</summary>
    public interface IMessage;

    /// <summary>A member's probe result for a suspected member.</summary>
    /// <param name="From">The voter.</param>
    /// <param name="About">The suspected member.</param>
    /// <param name="Finding">The probe result.</param>
    public sealed record Vote(MemberKey From, MemberKey About, Finding Finding) : IMessage;

    /// <summary>A liveness request.</summary>
    /// <param name="Member">The incarnation that must answer.</param>
    /// <param name="Round">Echoed in the reply.</param>
    public sealed record AreYouThere(MemberKey Member, int Round) : IMessage;

    /// <summary>The reply to a liveness request.</summary>
    /// <param name="Member">The responding incarnation.</param>
    /// <param name="Round">The round from the request.</param>
    public sealed record HereIAm(MemberKey Member, int Round) : IMessage
    {
        /// <summary>True if the member sends this message unasked, to announce that it has finished leaving.</summary>
        internal bool HasExited { get; init; }
    }

    /// <summary>Announces that a crashed member was downed.</summary>
    /// <param name="By">The deciding member.</param>
    /// <param name="About">The downed member.</param>
    public sealed record Decision(MemberKey By, MemberKey About) : IMessage;

    /// <summary>A probe started by this node has finished.</summary>
    internal sealed record ProbeEnded(MemberKey Member, int Attempt, ProbeResult Result) : INoSerializationVerificationNeeded;

    /// <summary>A timer message that runs any due work.</summary>
    internal sealed class Wake : INoSerializationVerificationNeeded
    {
        private Wake()
        {
        }

        public static Wake Instance { get; } = new();
    }
}
