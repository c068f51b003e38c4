using System.Diagnostics;
using ActorDist.Autoscale.Requests.Bypass;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Cluster.Membership.Acceleration;
using ActorDist.Core;
using ActorDist.Management.Commands;
using Akka.Actor;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests;

/// <summary>Sends scaling requests to their shard region, with retries and a timeout.</summary>
internal sealed class ScalingRequestClient(IActorRef region, ScalingRequestSettings settings, RequestTelemetry telemetry) : IScalingRequests
{
    private readonly ResendBudget _resends = new(TimeProvider.System);
    private readonly ResendBudget _standIns = new(TimeProvider.System);

    /// <summary>If set, unanswered requests are resent as soon as a cluster member is removed.</summary>
    public Removals? Removals { get; init; }

    /// <summary>If set, a submission avoids a silent or slow owner. A lookup does not, because callers use it to find the owner.</summary>
    internal OwnerBypass? Bypass { get; init; }

    /// <inheritdoc />
    public Task<Reply> SubmitAsync(ScalingRequest request, CancellationToken cancellation) =>
        SubmitAsync(request, isHedge: false, cancellation);

    /// <inheritdoc />
    public Task<Reply> ShowAsync(string requestId, CancellationToken cancellation) =>
        ScalingRequest.ValidateId("requestId", requestId) is { } error
            ? Task.FromResult(new Reply(requestId ?? "", Outcome.Failed, Cause: FailureCause.Invalid, Error: error))
            : AskAsync(new Show(requestId), isHedge: false, cancellation);

    /// <summary>A hedge has already waited for a silent node, which may be its owner. So this node runs it at once.</summary>
    internal async Task<Reply> SubmitAsync(ScalingRequest request, bool isHedge, CancellationToken cancellation)
    {
        if ((request.Validate() ?? SentKey.PlaceholderError("requestId", request.RequestId)) is { } error)
            return new Reply(request.RequestId ?? "", Outcome.Failed, Cause: FailureCause.Invalid, Error: error);

        using var submission = telemetry.Begin(request);
        var reply = await AskAsync(submission.Message, isHedge, cancellation);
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
        Error = $"Whether request {failed.RequestId} was executed is unknown: it was sent more than once, and only one copy is known to "
            + $"have failed. {failed.Error}",
    };

    private static async Task WaitAsync(Task task, TimeSpan timeout) =>
        await task.WaitAsync(timeout, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    /// <summary>Sends copies of a message until one is answered or the time is up. The request ID makes that safe.</summary>
    private async Task<Reply> AskAsync(IToScalingRequest message, bool isHedge, CancellationToken cancellation)
    {
        var began = Stopwatch.GetTimestamp();
        var call = new Call(message);
        var bypass = message is Submit ? Bypass : null;
        var skipsOwner = bypass is not null && (isHedge || bypass.AvoidsOwner(message.RequestId));
        if (!skipsOwner)
            NoteSent(call);
        call.Start(skipsOwner ? bypass!.Nobody : region, settings.AnswerTimeout, cancellation);

        // A region would buffer a message for a silent owner, and deliver it needlessly after the failover.
        if (skipsOwner && !await StandInAsync(call, bypass!))
            SendToOwner(call);
        await Task.WhenAll(ResendAsync(call), bypass is null ? Task.CompletedTask : BypassAsync(call, bypass));

        try
        {
            var reply = await call.Answer;
            Bypass?.Learn(reply);
            var timeLeft = settings.AnswerTimeout - Stopwatch.GetElapsedTime(began);
            if (reply.OwnerDiskIsFull && bypass is { CanWrite: true } && timeLeft > TimeSpan.Zero)
            {
                NoteSent(call);
                reply = await bypass.ExecuteAsync((Submit)message, timeLeft).WaitAsync(cancellation) ?? reply;
            }

            telemetry.Traces?.Received(reply.Owner, RequestTrace.Describe(reply));
            if (call.Copies == 1)
                return reply;

            // Another copy of this very call may have executed the request.
            return reply.Cause == FailureCause.Unavailable ? InDoubt(reply) : reply with { IsReplay = false };
        }
        catch (AskTimeoutException)
        {
            return new Reply(message.RequestId, Outcome.Unknown, Error:
                $"No owner answered within {settings.AnswerTimeout.TotalSeconds:0.#} s; whether request {message.RequestId} was executed "
                + "is unknown. Submit it again.");
        }
    }

    /// <summary>A message is lost if its destination leaves or crashes.</summary>
    private async Task ResendAsync(Call call)
    {
        while (!call.Answer.IsCompleted)
        {
            var removal = Removals?.Next ?? call.Answer;
            await WaitAsync(Task.WhenAny(call.Answer, removal), settings.RetryAfter);
            if (call.Answer.IsCompleted)
                break;

            var ownerMayHaveMoved = removal.IsCompleted;
            if (ownerMayHaveMoved || _resends.TryTake())
                SendToOwner(call);
        }
    }

    private async Task BypassAsync(Call call, OwnerBypass bypass)
    {
        await BypassIfSilentAsync(call, bypass, OwnerBypass.PingAfter, bypass.Shards.PingAsync);
        while (!call.Answer.IsCompleted)
            await BypassIfSilentAsync(call, bypass, OwnerBypass.LookUpEvery, bypass.Shards.LookUpAsync);
    }

    private async Task BypassIfSilentAsync(Call call, OwnerBypass bypass, TimeSpan after, Func<string, Task<bool>> probe)
    {
        await WaitAsync(call.Answer, after);
        if (call.Answer.IsCompleted)
            return;

        // The owner may have been found slow since the request was sent. It would answer a probe.
        var requestId = call.Message.RequestId;
        var isSilent = bypass.AvoidsOwner(requestId) ? Task.FromResult(true) : probe(requestId);
        await Task.WhenAny(call.Answer, isSilent);
        if (call.Answer.IsCompleted)
            return;

        // The owner has a copy too, so the budget limits the work that a wrong suspicion can double.
        if (await isSilent && _standIns.TryTake())
            await StandInAsync(call, bypass);
    }

    /// <summary>Returns whether the call has ended. If the stand-in fails, the owner may still succeed.</summary>
    private async Task<bool> StandInAsync(Call call, OwnerBypass bypass)
    {
        BranchProbe.Reached(RareBranch.OwnerBypassed);
        NoteSent(call);
        var outcome = bypass.ExecuteAsync((Submit)call.Message, settings.AnswerTimeout);
        await Task.WhenAny((Task)call.Answer, outcome);
        if (!call.Answer.IsCompleted && await outcome is { } reply)
            call.Asker.Tell(reply);
        return call.Answer.IsCompleted;
    }

    private void SendToOwner(Call call)
    {
        NoteSent(call);
        region.Tell(call.Message, call.Asker);
    }

    private void NoteSent(Call call)
    {
        call.CountCopy();
        telemetry.Traces?.Sent("", RequestTrace.Describe(call.Message));
    }

    /// <summary>A message that awaits its answer. All copies have one sender, so the first reply ends the wait.</summary>
    private sealed class Call(IToScalingRequest message)
    {
        private int _copies;

        public IToScalingRequest Message => message;

        public int Copies => Volatile.Read(ref _copies);

        public IActorRef Asker { get; private set; } = ActorRefs.Nobody;

        public Task<Reply> Answer { get; private set; } = null!;

        public void CountCopy() => Interlocked.Increment(ref _copies);

        public void Start(IActorRef receiver, TimeSpan timeout, CancellationToken cancellation) => Answer = receiver.Ask<Reply>(
            sender =>
            {
                Asker = sender;
                return message;
            },
            timeout,
            cancellation);
    }
}
