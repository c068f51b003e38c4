using ActorDist.Harness.Clients;

namespace ActorDist.Lab.Traffic;

/// <summary>Counts the requests of a run, in bounded memory. Thread-safe, and without I/O or a clock.</summary>
internal sealed class TrafficMeter
{
    private const int KeptSamples = 600;
    private const int KeptDelayed = 50;
    private const int KeptOthers = 10;
    private const int KeptAttempts = 8;
    private const int SlowMs = 1000;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, TrafficRequest> _open = new(StringComparer.Ordinal);
    private readonly Queue<TrafficRequest> _delayed = new();
    private readonly Queue<TrafficRequest> _others = new();
    private readonly Queue<TrafficSample> _samples = new();
    private readonly List<double> _latencies = [];
    private int _sent, _retries, _queued, _skipped;
    private int _acknowledged, _checked, _lost, _repeated, _added, _removed, _bypassed;
    private bool _hasRetried;

    public void Sent(ScalingRequest request, DateTimeOffset now)
    {
        lock (_gate)
        {
            _sent++;
            _open[request.RequestId] = new TrafficRequest(request.RequestId, request.GroupId, request.Change, now, null, null, []);
        }
    }

    /// <summary>Sets the number of requests that are due, but wait for an idle group.</summary>
    public void Queued(int requests)
    {
        lock (_gate)
            _queued = requests;
    }

    public void Skipped()
    {
        lock (_gate)
            _skipped++;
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
                _retries++;
            else
                _open.Remove(requestId);
            if (reply.Outcome != SubmitOutcome.Executed)
                return;

            _acknowledged++;
            _added += Math.Max(0, request.Change);
            _removed += Math.Max(0, -request.Change);
            _latencies.Add(Math.Round((now - request.SentAt).TotalMilliseconds, 1));
            if (reply.BypassedOwner)
                _bypassed++;
            var isDelayed = request.Attempts.Count > 1 || _latencies[^1] >= SlowMs || reply.BypassedOwner;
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

    public void EndSecond(DateTimeOffset now)
    {
        lock (_gate)
        {
            _latencies.Sort();
            var (median, max) = _latencies.Count == 0 ? default((double?, double?)) : (_latencies[_latencies.Count / 2], _latencies[^1]);
            var sample = new TrafficSample(now, _sent, _latencies.Count, _open.Count + _queued, _retries, median, max, _skipped, _queued);
            Keep(_samples, sample, KeptSamples);
            BeginSecond();
        }
    }

    public void BeginSecond()
    {
        lock (_gate)
        {
            _sent = 0;
            _retries = 0;
            _skipped = 0;
            _latencies.Clear();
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
            return new TrafficStatus(state, startedAt, rate, audit, [.. _samples], [.. _open.Values, .. _delayed, .. _others]);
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
