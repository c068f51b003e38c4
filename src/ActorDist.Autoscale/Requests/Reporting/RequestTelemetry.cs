using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Tracing;
using ActorDist.Management.Timelines;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests.Reporting;

/// <summary>
/// Instruments scaling requests on the receiving node: a duration histogram by outcome, an in-flight count, spans and sampled events.
/// Without listeners, the cost is only timestamps and counter updates.
/// </summary>
internal sealed class RequestTelemetry : IDisposable
{
    /// <summary>The name of the meter and the activity source.</summary>
    public const string SourceName = "ActorDist.Requests";

    internal const string OutcomeTag = "actordist.request.outcome";

    private const string IdTag = "actordist.request.id";

    private static readonly ActivitySource Spans = new(SourceName);

    /// <summary>One preallocated tag per outcome.</summary>
    private static readonly KeyValuePair<string, object?>[] OutcomeTags =
        [.. Enum.GetValues<Outcome>().Select(outcome => new KeyValuePair<string, object?>(OutcomeTag, NameOf(outcome)))];

    private readonly Meter _meter = new(SourceName);
    private readonly Histogram<double> _duration;
    private readonly NodeEventLog _events;
    private long _underWay;
    private long _answered;

    /// <summary>Creates the instruments.</summary>
    /// <param name="events">This node's events.</param>
    public RequestTelemetry(NodeEventLog events)
    {
        _events = events;
        _duration = _meter.CreateHistogram<double>(
            "actordist.request.duration", "s", "Time from a scaling request's submission at this node to its answer");
        _meter.CreateObservableUpDownCounter(
            "actordist.request.active", () => UnderWay, "{request}", "Scaling requests submitted at this node and not answered yet");
    }

    /// <summary>Requests submitted here and not answered yet.</summary>
    public long UnderWay => Volatile.Read(ref _underWay);

    /// <summary>The number of requests that this node has answered since it started.</summary>
    public long Answered => Volatile.Read(ref _answered);

    /// <summary>The recorder while a trace is open.</summary>
    internal TraceRecorder? Traces => _events.Traces.IsOn ? _events.Traces : null;

    /// <summary>Returns the name that all APIs use for an outcome.</summary>
    public static string NameOf(Outcome outcome) => outcome switch
    {
        Outcome.Executed => "executed",
        Outcome.Failed => "failed",
        Outcome.Unknown => "unknown",
        _ => "absent",
    };

    /// <summary>Starts tracking a request.</summary>
    public Submission Begin(ScalingRequest request) => new(this, request);

    /// <inheritdoc />
    public void Dispose() => _meter.Dispose();

    /// <summary>Starts the owner's span. Returns null if the request is not traced.</summary>
    internal static Activity? StartOwned(Submit submit)
    {
        if (submit.TraceParent is not { } parent)
            return null;
        if (!ActivityContext.TryParse(parent, traceState: null, isRemote: true, out var context))
            return null;
        return Spans.StartActivity("execute request", ActivityKind.Consumer, context)?.SetTag(IdTag, submit.RequestId);
    }

    private EventStamp RecordAccepted(ScalingRequest request) => _events.Record(
        EventKind.RequestAccepted,
        request.RequestId,
        detail: $"group {request.GroupId}, change {request.Change:+0;-0}",
        fields: new EventFields
        {
            Group = NodeEvent.Cut(request.GroupId),
            Change = request.Change,
            IsCutShort = Math.Max(request.RequestId.Length, request.GroupId.Length) > NodeEvent.MaxText,
        });

    private void RecordAnswered(Reply reply, EventStamp cause) => _events.Record(
        EventKind.RequestAnswered,
        reply.RequestId,
        from: reply.Owner.Length > 0 ? reply.Owner : null,
        detail: NameOf(reply.Outcome),
        cause: cause,
        fields: new EventFields
        {
            Outcome = NameOf(reply.Outcome),
            BypassedOwner = reply.BypassedOwner,
            Rejection = reply.Cause == FailureCause.Conflict ? NodeEvent.Cut(reply.Error) : null,
        });

    /// <summary>Tracks one request from submission to reply.</summary>
    public sealed class Submission : IDisposable
    {
        private readonly RequestTelemetry _telemetry;
        private readonly Activity? _span;
        private readonly long _startedAt = Stopwatch.GetTimestamp();
        private bool _ended;

        internal Submission(RequestTelemetry telemetry, ScalingRequest request)
        {
            _telemetry = telemetry;
            Interlocked.Increment(ref telemetry._underWay);
            _span = Spans.StartActivity("submit request", ActivityKind.Producer)?.SetTag(IdTag, request.RequestId);
            var events = telemetry._events;
            Message = new Submit(request)
            {
                CausedBy = events.TakesSample(EventKind.RequestAccepted, request.RequestId) ? telemetry.RecordAccepted(request) : default,
                TraceParent = (_span ?? Activity.Current)?.Id,
            };
        }

        /// <summary>The message to send to the request's owner.</summary>
        public Submit Message { get; }

        /// <summary>Records the request's outcome and duration.</summary>
        public void End(Reply reply)
        {
            var telemetry = _telemetry;
            Interlocked.Increment(ref telemetry._answered);
            telemetry._duration.Record(Stopwatch.GetElapsedTime(_startedAt).TotalSeconds, OutcomeTags[(int)reply.Outcome]);
            _span?.SetTag(OutcomeTag, NameOf(reply.Outcome));
            if (reply.BypassedOwner)
                _span?.SetTag("actordist.request.bypassed_owner", true);
            if (!Message.CausedBy.IsNone)
                telemetry.RecordAnswered(reply, reply.CausedBy.IsNone ? Message.CausedBy : reply.CausedBy);
        }

        /// <summary>Ends the span and decrements the in-flight count, even if there was no reply.</summary>
        public void Dispose()
        {
            if (_ended)
            {
                return;
            }

            _ended = true;
            Interlocked.Decrement(ref _telemetry._underWay);
            _span?.Dispose();
        }
    }
}
