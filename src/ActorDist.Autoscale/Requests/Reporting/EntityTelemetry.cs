using System.Diagnostics;
using ActorDist.Cluster.Events;
using Akka.Actor;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>Records one request entity's work as events, as an OpenTelemetry span and for <c>--trace</c>.</summary>
internal sealed class EntityTelemetry(string requestId, NodeEventLog events) : IDisposable
{
    private Activity? _span;
    private EventStamp _acceptance;
    private bool _isStartRecorded;

    public void Received(Submit submit, IActorRef sender, IActorRef? shard, bool knowsAnswer)
    {
        if (events.Traces is { IsOn: true } traces)
        {
            traces.Received(sender.Path.Address.ToString(), RequestTrace.Describe(submit));
            var role = shard is null ? "bypasses the unavailable owner" : $"owns shard {shard.Path.Name}";
            traces.Note(RequestTrace.SubjectOf(requestId), knowsAnswer ? role + RequestTrace.KnowsAnswer : role);
        }

        _span ??= RequestTelemetry.StartOwned(submit);

        // Events are recorded here only if the node that accepted the request recorded one.
        if (submit.CausedBy.IsNone)
            return;
        _acceptance = _isStartRecorded ? submit.CausedBy : events.Record(EventKind.EntityStarted, requestId, cause: submit.CausedBy);
        _isStartRecorded = true;
    }

    /// <summary>Records the outcome once, and returns the reply with that event as its cause. One attempt's replies share it.</summary>
    public Reply Answering(IActorRef waiter, Reply reply, bool wrote, ref EventStamp cause)
    {
        _span?.SetTag(RequestTelemetry.OutcomeTag, RequestTelemetry.NameOf(reply.Outcome));
        _span?.Dispose();
        if (!_acceptance.IsNone && reply.Outcome == Outcome.Executed)
            cause = events.Record(wrote ? EventKind.RequestExecuted : EventKind.RequestReplayed, requestId, cause: _acceptance);
        _span = null;
        _acceptance = default;
        if (events.Traces.IsOn)
            events.Traces.Sent(waiter.Path.Address.ToString(), RequestTrace.Describe(reply));
        return cause.IsNone ? reply : reply with { CausedBy = cause };
    }

    public void Dispose() => _span?.Dispose();
}
