using ActorDist.Harness.Clients;

namespace ActorDist.Lab.Traffic;

/// <summary>Follows the scaling requests of a run, in bounded memory. Thread-safe, and without I/O or a clock.</summary>
internal sealed class TrafficMeter
{
    private const int KeptDelayed = 50;
    private const int KeptOthers = 10;
    private const int KeptAttempts = 8;
    private const int SlowMs = 1000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, TrafficRequest> _open = new(StringComparer.Ordinal);
    private readonly Queue<TrafficRequest> _delayed = new();
    private readonly Queue<TrafficRequest> _others = new();
    private int _acknowledged, _checked, _lost, _repeated, _added, _removed, _bypassed;
    private bool _hasRetried;

    public TrafficSeconds Seconds { get; } = new(countsFailures: false);

    public void Sent(ScalingRequest request, DateTimeOffset now)
    {
        lock (_gate)
        {
            Seconds.Sent();
            _open[request.RequestId] = new TrafficRequest(request.RequestId, request.GroupId, request.Change, now, null, null, []);
        }
    }

    public void Attempted(string requestId, string via, SubmitReply reply, DateTimeOffset began, DateTimeOffset now)
    {
        lock (_gate)
        {
            var attempt = new TrafficAttempt(began, via, reply.Outcome.ToString().ToLowerInvariant(), reply.Error);
            var request = _open[requestId];
            request = _open[requestId] = request with { Attempts = [.. request.Attempts.TakeLast(KeptAttempts - 1), attempt] };
            _hasRetried |= request.Attempts.Count > 1;
            if (reply.Outcome is SubmitOutcome.Failed or SubmitOutcome.Unknown)
            {
                Seconds.Retried();
                return;
            }

            _open.Remove(requestId);
            if (reply.Outcome != SubmitOutcome.Executed)
            {
                Seconds.Failed();
                return;
            }

            _acknowledged++;
            _added += Math.Max(0, request.Change);
            _removed += Math.Max(0, -request.Change);
            var latency = now - request.SentAt;
            Seconds.Acknowledged(latency);
            if (reply.BypassedOwner)
                _bypassed++;
            var isDelayed = request.Attempts.Count > 1 || latency.TotalMilliseconds >= SlowMs || reply.BypassedOwner;
            var (queue, kept) = isDelayed ? (_delayed, KeptDelayed) : (_others, KeptOthers);
            Keep(queue, request with { AnsweredAt = now, Owner = reply.Owner, BypassedOwner = reply.BypassedOwner }, kept);
        }
    }

    /// <summary>Counts the read after a request. A surplus means a repeat after an addition, but a loss after a removal.</summary>
    public void Checked(ScalingRequest request, int surplus, bool isResent = false)
    {
        lock (_gate)
        {
            _checked += isResent ? 0 : 1;
            _repeated += surplus * request.Change > 0 ? 1 : 0;
            _lost += surplus * request.Change < 0 ? 1 : 0;
        }
    }

    /// <summary>The counts so far, with the verdict that the auditor gave. Without one, the requests checked so far have held.</summary>
    public TrafficStatus Status(string state, DateTimeOffset startedAt, int rate, (string Verdict, string Sentence)? judged)
    {
        lock (_gate)
        {
            var (verdict, sentence) = judged ?? VerdictSoFar();
            if (_bypassed > 0)
                sentence += $" {_bypassed} bypassed an unavailable owner.";
            else if (!_hasRetried && judged is { Verdict: "held" })
                sentence += " No request needed a retry, so interrupted requests were not tested.";
            var audit = new TrafficAudit(verdict, sentence, _acknowledged, _checked, _lost, _repeated, _added, _removed);
            return new TrafficStatus(state, startedAt, rate, audit, Seconds.Samples, [.. _open.Values, .. _delayed, .. _others]);
        }
    }

    private (string Verdict, string Sentence) VerdictSoFar()
    {
        if (_lost + _repeated > 0)
            return ("violated", "A group has the wrong size.");
        if (_checked == 0)
            return ("unknown", "No request has been checked yet.");
        return ("held", $"So far, each of {_checked} checked requests changed its group once.");
    }

    private static void Keep<T>(Queue<T> queue, T item, int kept)
    {
        queue.Enqueue(item);
        if (queue.Count > kept)
            queue.Dequeue();
    }
}
