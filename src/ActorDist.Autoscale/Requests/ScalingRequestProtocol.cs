using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Events;

namespace ActorDist.Autoscale.Requests;

/// <summary>The messages between a client and the entity that owns a request ID.</summary>
internal static class ScalingRequestProtocol
{
    /// <summary>Marks the remote messages that <see cref="ScalingRequestSerializer"/> handles.</summary>
    public interface IScalingRequestMessage;

    /// <summary>A message that is routed to an entity by its request ID.</summary>
    public interface IToScalingRequest : IScalingRequestMessage
    {
        /// <summary>The request ID, which is also the entity ID.</summary>
        string RequestId { get; }
    }

    /// <summary>Executes a request, or returns its earlier outcome. The response is a <see cref="Reply"/>.</summary>
    public sealed record Submit(ScalingRequest Request) : IToScalingRequest
    {
        /// <inheritdoc />
        public string RequestId => Request.RequestId;

        /// <summary>The event that the receiving node recorded for this request, if it was sampled.</summary>
        public EventStamp CausedBy { get; init; }

        /// <summary>The caller's W3C <c>traceparent</c>, if the request is traced.</summary>
        public string? TraceParent { get; init; }
    }

    /// <summary>Queries a request's outcome without executing it. The response is a <see cref="Reply"/>.</summary>
    public sealed record Show(string RequestId) : IToScalingRequest;

    /// <summary>The outcome of a request.</summary>
    public enum Outcome
    {
        /// <summary>The request was executed, and its effect is durable on a quorum.</summary>
        Executed,

        /// <summary>This submission was certainly not executed; an earlier one under the same ID may have been.</summary>
        Failed,

        /// <summary>The request may have been executed, or may still be. It is safe to resubmit with the same ID.</summary>
        Unknown,

        /// <summary>No request with this ID was executed. Returned only for <see cref="Show"/>.</summary>
        Absent,
    }

    /// <summary>The reason that a request failed.</summary>
    public enum FailureCause
    {
        /// <summary>The request did not fail.</summary>
        None,

        /// <summary>The request is invalid. A retry will not help.</summary>
        Invalid,

        /// <summary>The ID belongs to a request with a different body, or the group rejected the request.</summary>
        Conflict,

        /// <summary>There is no quorum, or a capacity limit was reached. Retry with the same ID.</summary>
        Unavailable,
    }

    /// <summary>The response to <see cref="Submit"/> and <see cref="Show"/>.</summary>
    /// <param name="RequestId">The request ID.</param>
    /// <param name="Outcome">The request's outcome.</param>
    /// <param name="Effect">The effect, if the request was executed.</param>
    /// <param name="Owner">The responding node. It owns the ID, unless <see cref="BypassedOwner"/> is true.</param>
    /// <param name="Cause">The reason for a failure.</param>
    /// <param name="Error">The error message for a failed or unknown outcome.</param>
    public sealed record Reply(
        string RequestId,
        Outcome Outcome,
        ScalingEffect? Effect = null,
        string Owner = "",
        FailureCause Cause = FailureCause.None,
        string Error = "") : IScalingRequestMessage
    {
        /// <summary>The event that the owner recorded for this outcome, if the submission was sampled.</summary>
        public EventStamp CausedBy { get; init; }

        /// <summary>Whether the receiving node ran the request itself, because the owner was silent, missing or out of space.</summary>
        public bool BypassedOwner { get; init; }

        /// <summary>Whether an earlier submission had executed the request.</summary>
        public bool IsReplay { get; init; }

        /// <summary>Set on a reply that is not final, if the owner cannot write but another node may.</summary>
        internal bool OwnerDiskIsFull { get; init; }

        /// <summary>Whether the request was executed or rejected, so that another node would do no better.</summary>
        internal bool IsFinal => Outcome == Outcome.Executed || Cause == FailureCause.Conflict;
    }
}
