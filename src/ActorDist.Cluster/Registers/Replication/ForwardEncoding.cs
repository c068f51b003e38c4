using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>The messages that carry an operation to its preferred proposer, and its outcome back.</summary>
internal static class ForwardEncoding
{
    public static Schema.Forward Forward(Operation operation, ulong settled, long budget, long keyClock)
    {
        var forward = new Schema.Forward
        {
            Number = operation.ForwardNumber,
            Key = operation.Key.Text,
            Session = operation.Id.Session,
            Sequence = operation.Id.Sequence,
            Settled = settled,
            Body = ReplicaWire.Share(operation.Body),
            KeyClock = keyClock,
        };
        if (operation.MinVersion is { } minVersion)
        {
            forward.MinVersion = minVersion;
            forward.GuardedBudget = budget;
        }
        else
        {
            forward.Budget = budget;
        }

        if (operation.Named?.Releases is { } releases)
            forward.Releases = releases;
        if (operation.Named?.Attempt is { } attempt)
            forward.Attempt = Encode(attempt);
        return forward;
    }

    public static Command CommandOf(Schema.Forward forward)
    {
        var isKeyed = KeyedRequest.Is(forward.Settled);
        return new Command(new OpId(forward.Session, forward.Sequence), forward.Body.Memory)
        {
            Settled = forward.Settled,
            IsRetry = isKeyed,

            // A transaction step has no MinVersion, which reads as 0.
            MinVersion = isKeyed && !forward.HasReleases ? null : forward.MinVersion,
            Releases = forward.HasReleases ? forward.Releases : null,
            Attempt = forward.Attempt is null ? null : Decode(forward.Attempt),
        };
    }

    public static Schema.ForwardReply Reply(long number, in Outcome outcome, long keyClock)
    {
        var reply = new Schema.ForwardReply
        {
            Number = number,
            Kind = (int)outcome.Kind,
            Reply = ReplicaWire.Share(outcome.Reply),
            Reason = outcome.Reason ?? "",
            Name = (int)outcome.Name,
            Releases = outcome.Releases,
            IsReplay = outcome.IsReplay,
            KeyClock = keyClock,
        };
        if (outcome.Version is { } version)
            reply.Version = version;
        if (outcome.RetryFrom is { } retryFrom)
            reply.RetryFrom = retryFrom;
        return reply;
    }

    public static Outcome OutcomeOf(Schema.ForwardReply reply)
    {
        var kind = (OutcomeKind)reply.Kind;
        var reason = kind == OutcomeKind.Done ? null : reply.Reason;
        return new Outcome(kind, reply.HasVersion ? reply.Version : null, reply.Reply.Memory, reason)
        {
            Name = (NameVerdict)reply.Name,
            Releases = reply.Releases,
            IsReplay = reply.IsReplay,
            RetryFrom = reply.HasRetryFrom ? reply.RetryFrom : null,
        };
    }

    private static Schema.CallAttempt Encode(CallAttempt attempt) => new()
    {
        Client = attempt.Progress.Client,
        Number = attempt.Number,
        ReportedAt = attempt.Progress.At,
        LowestOpen = attempt.Progress.LowestOpen,
        CollectedHorizon = attempt.CollectedHorizon,
    };

    private static CallAttempt Decode(Schema.CallAttempt attempt) =>
        new(attempt.Number, new ClientProgress(attempt.Client, attempt.ReportedAt, attempt.LowestOpen))
        {
            CollectedHorizon = attempt.CollectedHorizon,
        };
}
