namespace ActorDist.Lab.Traffic;

/// <summary>Counts the requests of a run by the second, in bounded memory. Thread-safe, and without I/O or a clock.</summary>
/// <param name="countsFailures">False for scaling requests, which are retried until they get an answer.</param>
internal sealed class TrafficSeconds(bool countsFailures)
{
    private const int KeptSamples = 600;

    private readonly Lock _gate = new();
    private readonly Queue<TrafficSample> _samples = new();
    private Counts _second = new();
    private int _open;
    private int _queued;
    private int _allSkipped;
    private int _allRetries;

    public int Open => Volatile.Read(ref _open);

    public int AllSkipped => Volatile.Read(ref _allSkipped);

    public int AllRetries => Volatile.Read(ref _allRetries);

    public IReadOnlyList<TrafficSample> Samples
    {
        get
        {
            lock (_gate)
                return [.. _samples];
        }
    }

    public void Sent() => Count(second => second.Sent++, opened: 1);

    public void Retried()
    {
        Interlocked.Increment(ref _allRetries);
        Count(second => second.Retries++);
    }

    public void Acknowledged(TimeSpan latency) =>
        Count(second => second.Latencies.Add(Math.Round(latency.TotalMilliseconds, 1)), opened: -1);

    public void Failed() => Count(second => second.Failed++, opened: -1);

    public void Wrong() => Count(second => second.Wrong++, opened: -1);

    public void Skipped()
    {
        Interlocked.Increment(ref _allSkipped);
        Count(second => second.Skipped++);
    }

    /// <summary>Sets the number of requests that are due, but cannot start yet.</summary>
    public void Queued(int requests) => Volatile.Write(ref _queued, requests);

    /// <summary>Drops what has been counted since the last sample.</summary>
    public void Begin()
    {
        lock (_gate)
            _second = new Counts();
    }

    public void End(DateTimeOffset now)
    {
        lock (_gate)
        {
            var latencies = _second.Latencies;
            latencies.Sort();
            double? median = latencies.Count > 0 ? latencies[latencies.Count / 2] : null;
            double? slowest = latencies.Count > 0 ? latencies[^1] : null;
            var sample = new TrafficSample(
                now, _second.Sent, latencies.Count, _open + _queued, _second.Retries, median, slowest, _second.Skipped, _queued);
            _samples.Enqueue(countsFailures ? sample with { Failed = _second.Failed, Wrong = _second.Wrong } : sample);
            if (_samples.Count > KeptSamples)
                _samples.Dequeue();
            _second = new Counts();
        }
    }

    private void Count(Action<Counts> change, int opened = 0)
    {
        lock (_gate)
        {
            change(_second);
            _open += opened;
        }
    }

    private sealed class Counts
    {
        public List<double> Latencies { get; } = [];

        public int Sent { get; set; }

        public int Retries { get; set; }

        public int Skipped { get; set; }

        public int Failed { get; set; }

        public int Wrong { get; set; }
    }
}
