using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Consensus.Proposing;

/// <summary>A request that a proposer has not answered yet.</summary>
internal sealed class Pending(RegisterRequest request, bool isRead)
{
    public RegisterRequest Request { get; } = request;

    public bool IsRead { get; } = isRead;

    /// <summary>Whether an accept containing the request was sent. If so, it may take effect even if no reply arrives.</summary>
    public bool AcceptSent { get; set; }

    /// <summary>Whether this copy has run in a proposed state. If a later round finds its record, that is no replay.</summary>
    public bool HasRun { get; set; }

    public long? Since { get; set; } = request.Command?.Since;

    public long? MinVersion { get; set; } = request.Command?.MinVersion;

    public Evaluated Result { get; set; }

    /// <summary>Whether this copy was rejected for its <see cref="MinVersion"/> without ever being proposed.</summary>
    public bool IsOutOfRange => Result.Kind == Evaluation.Forgotten && MinVersion is not null && !AcceptSent;

    /// <summary>The outcome at the deadline. After an accept, "failed" could be false, because that message may still arrive.</summary>
    public Outcome Expired()
    {
        if (AcceptSent)
            return Outcome.Unknown(Since, "no quorum confirmed it in time; it may have taken effect or may still do so");
        return Outcome.Failed(IsRead ? "no quorum answered in time" : "no quorum answered in time; it was not proposed");
    }
}
