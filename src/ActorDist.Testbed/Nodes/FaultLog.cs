using System.Collections.Concurrent;
using System.Diagnostics;

namespace ActorDist.Testbed.Nodes;

/// <summary>The faults of a tested cluster, their effects, and the time after which clients must read again. Thread-safe.</summary>
internal sealed class FaultLog
{
    private readonly ConcurrentQueue<Fault> _faults = [];
    private readonly AsyncLocal<string?> _nemesis = new();
    private long _lastChange;

    /// <summary>When a fault last began or ended, as a <see cref="Stopwatch"/> timestamp.</summary>
    public long LastChange => Volatile.Read(ref _lastChange);

    public bool HasBrokenLinks => _faults.Any(fault => fault.Observe is not null);

    /// <summary>Notes that links were healed, or that a node started, resumed or shut itself down.</summary>
    public void Recovered() => Changed();

    /// <summary>Records a fault whose effect is known at once.</summary>
    /// <param name="name">The fault.</param>
    /// <param name="whyIneffective">Null if it took effect.</param>
    public void Add(string name, string? whyIneffective) =>
        _faults.Enqueue(new Fault(_nemesis.Value ?? name) { WhyIneffective = whyIneffective, Ended = Changed() });

    /// <summary>Records a fault of links, which takes effect once their count of dropped and delayed frames rises.</summary>
    public void AddLinks(string name, Func<long> affectedFrames)
    {
        var before = affectedFrames();
        _faults.Enqueue(new Fault(_nemesis.Value ?? name) { Observe = () => affectedFrames() > before ? null : "no frame was dropped or delayed" });
        Changed();
    }

    public void Healed()
    {
        if (!HasBrokenLinks)
            return;
        foreach (var fault in _faults)
        {
            if (fault.Observe is { } observe)
                (fault.WhyIneffective, fault.Ended, fault.Observe) = (observe(), Stopwatch.GetTimestamp(), null);
        }

        Recovered();
    }

    /// <summary>Records a nemesis's faults under its name. A random fault may be too short to have an effect, so one of them is enough.</summary>
    public async Task<BegunFault> RunAsync(string nemesis, Func<Task<BegunFault>> begin)
    {
        _nemesis.Value = nemesis;
        var fault = await begin();
        Changed();
        return fault;
    }

    /// <summary>The faults since a time. The reason is null for those that took effect at least once.</summary>
    public IEnumerable<(string Name, string? WhyIneffective)> Since(long time) => _faults.Where(fault => fault.Ended >= time)
        .GroupBy(fault => fault.Name, fault => fault.Observe is { } observe ? observe() : fault.WhyIneffective, StringComparer.Ordinal)
        .Select(reasons => (reasons.Key, reasons.Any(reason => reason is null) ? null : reasons.First()));

    private long Changed()
    {
        var now = Stopwatch.GetTimestamp();
        Volatile.Write(ref _lastChange, now);
        return now;
    }

    private sealed class Fault(string name)
    {
        public string Name => name;

        public string? WhyIneffective { get; set; }

        public Func<string?>? Observe { get; set; }

        public long Ended { get; set; } = long.MaxValue;
    }
}
