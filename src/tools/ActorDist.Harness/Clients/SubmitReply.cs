using ActorDist.Client;

namespace ActorDist.Harness.Clients;

/// <summary>The result of submitting a scaling request.</summary>
/// <param name="Outcome">How it ended.</param>
/// <param name="Effect">The request executed under the ID, if any.</param>
/// <param name="Owner">The node that owns the ID and answered.</param>
/// <param name="Error">The reason for any outcome other than executed.</param>
internal sealed record SubmitReply(SubmitOutcome Outcome, ScalingRequest? Effect = null, string? Owner = null, string? Error = null)
{
    /// <summary>Whether <see cref="Owner"/> only stood in for a silent owner.</summary>
    public bool BypassedOwner { get; init; }

    /// <summary>Classifies an HTTP reply.</summary>
    internal static SubmitReply Of(Reply reply) => reply.IsDone ? new(SubmitOutcome.Executed) : new(
        reply.Outcome switch
        {
            Client.Outcome.Decided => SubmitOutcome.Refused,
            Client.Outcome.NotDone => SubmitOutcome.Failed,
            _ => SubmitOutcome.Unknown,
        },
        Error: reply.Error);
}

/// <summary>How a submission ended, seen from outside.</summary>
internal enum SubmitOutcome
{
    /// <summary>Acknowledged: it must never be lost.</summary>
    Executed,

    /// <summary>Certainly not executed; the same ID may be tried again.</summary>
    Failed,

    /// <summary>Rejected because of its content. A retry will not help.</summary>
    Refused,

    /// <summary>It may or may not have been executed.</summary>
    Unknown,
}
