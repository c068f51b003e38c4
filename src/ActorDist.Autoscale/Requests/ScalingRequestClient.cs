using ActorDist.Cluster.Membership.Hurry;
using Akka.Actor;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests;

/// <summary>Sends scaling requests to their shard region, with retries and a timeout.</summary>
public sealed class ScalingRequestClient(IActorRef region, ScalingRequestSettings settings, RequestTelemetry telemetry) : IScalingRequests
{
    private readonly ResendBudget _resends = new(TimeProvider.System);

    /// <summary>If set, unanswered requests are resent as soon as a cluster member is removed.</summary>
    public Removals? Removals { get; init; }

    /// <inheritdoc />
    public Task<Reply> SubmitAsync(ScalingRequest request, CancellationToken cancellation) =>
        request.Validate() is { } error
            ? Task.FromResult(new Reply(request.RequestId ?? "", Outcome.Failed, Cause: FailureCause.Invalid, Error: error))
            : SubmitValidAsync(request, cancellation);

    /// <inheritdoc />
    public Task<Reply> ShowAsync(string requestId, CancellationToken cancellation) =>
        ScalingRequest.ValidateId("requestId", requestId) is { } error
            ? Task.FromResult(new Reply(requestId ?? "", Outcome.Failed, Cause: FailureCause.Invalid, Error: error))
            : AskAsync(new Show(requestId), cancellation);

    private async Task<Reply> SubmitValidAsync(ScalingRequest request, CancellationToken cancellation)
    {
        using var submission = telemetry.Begin(request);
        var reply = await AskAsync(submission.Message, cancellation);
        submission.End(reply);
        return reply;
    }

    /// <summary>
    /// Turns a failure into an unknown outcome after a resend. The failure covers only one copy, and another may have been executed.
    /// </summary>
    private static Reply InDoubt(Reply failed) => failed with
    {
        Outcome = Outcome.Unknown,
        Cause = FailureCause.None,
        Error = $"Whether request {failed.RequestId} was executed is unknown: it was sent more than once, and only one copy is known to have failed. {failed.Error}",
    };

    /// <summary>
    /// Resends a message until it is answered or times out. A message can be lost if its destination leaves or crashes, and the request ID
    /// makes resending safe.
    /// </summary>
    private async Task<Reply> AskAsync(IToScalingRequest message, CancellationToken cancellation)
    {
        var (asker, copies) = (ActorRefs.NoSender, 1);
        telemetry.Traces?.Sent("", RequestTrace.Describe(message));
        var answer = region.Ask<Reply>(
            sender =>
            {
                asker = sender;
                return message;
            },
            settings.AnswerTimeout,
            cancellation);

        // Whichever copy is answered first ends the wait.
        while (!answer.IsCompleted)
        {
            var removal = Removals?.Next ?? answer;
            Task next = Task.WhenAny(answer, removal).WaitAsync(settings.RetryAfter, CancellationToken.None);
            await next.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (answer.IsCompleted || !(removal.IsCompleted || _resends.TryTake()))
                continue;
            telemetry.Traces?.Sent("", RequestTrace.Describe(message));
            region.Tell(message, asker);
            copies++;
        }

        try
        {
            var reply = await answer;
            telemetry.Traces?.Received(reply.Owner, RequestTrace.Describe(reply));
            return copies > 1 && reply.Cause == FailureCause.Unavailable ? InDoubt(reply) : reply;
        }
        catch (AskTimeoutException)
        {
            return new Reply(message.RequestId, Outcome.Unknown, Error:
                $"No owner answered within {settings.AnswerTimeout.TotalSeconds:0.#} s; whether request {message.RequestId} was executed "
                + "is unknown. Submit it again.");
        }
    }
}
