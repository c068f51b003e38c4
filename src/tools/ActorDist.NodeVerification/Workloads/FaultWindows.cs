namespace ActorDist.NodeVerification.Workloads;

/// <summary>The faults that change what a check may expect. Times are on the run's clock. Thread-safe.</summary>
internal sealed class FaultWindows(Func<long> now)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, List<(string[] Nodes, Window Window)>> _faults = new(StringComparer.Ordinal);
    private readonly HashSet<(string Exemption, long At, string? Node)> _counted = [];
    private readonly List<(int[] Side, Window Window)> _partitions = [];
    private readonly Dictionary<string, Window> _wrongClocks = new(StringComparer.Ordinal);

    /// <summary>Receives the count of each exemption.</summary>
    public CheckCounts Checks { get; init; } = new();

    /// <summary>Only simulated time is exact. Without it, no check depends on a wall clock or on a schedule's deadline.</summary>
    public bool HasExactClocks { get; init; }

    /// <summary>The number of leading nodes that form the replica set, except during a replica change.</summary>
    public int Replicas { get; init; } = int.MaxValue;

    /// <summary>Until the result is disposed, a disk may be lost or the replica set may differ.</summary>
    public IDisposable BeginReplicaChange() => Begin(Exemption.OtherReplicas);

    /// <summary>Records a fault that lasts until the result is disposed.</summary>
    public IDisposable Begin(string kind, params string[] nodes) => Add(kind, nodes, new Window(now));

    /// <summary>Records a node's new clock error. The previous error counts for as much longer as it was large.</summary>
    public void SetClockError(string node, TimeSpan error)
    {
        lock (_gate)
        {
            if (_wrongClocks.Remove(node, out var previous))
                previous.Dispose();
            if (error != TimeSpan.Zero)
                _wrongClocks[node] = Add(Exemption.ClockError, [node], new Window(now, (long)error.Duration().TotalNanoseconds));
        }
    }

    /// <summary>Until the result is disposed, no new message passes between the nodes with these indexes and the others.</summary>
    public IDisposable BeginPartition(params int[] side)
    {
        var window = new Window(now);
        lock (_gate)
            _partitions.Add((side, window));
        return window;
    }

    /// <summary>Whether the same disks were the replicas during the whole time.</summary>
    public bool IsStable(long from, long to) => !Waives(Exemption.ReplicaChange, from, to);

    public bool ClocksAgree(long at) => HasExactClocks && !Waives(Exemption.WrongClock, at, at);

    /// <summary>The start of the first clock error that can affect an object created at this time.</summary>
    public long ClocksAgreeUntil(long created)
    {
        lock (_gate)
        {
            return !HasExactClocks ? 0 : _faults.GetValueOrDefault(Exemption.ClockError, []).Select(fault => fault.Window)
                .FirstOrDefault(window => window.Outlasts(created, Exemption.WrongClock))?.From ?? long.MaxValue;
        }
    }

    /// <summary>Whether an exemption applies now to a node that was talking to one of these peers.</summary>
    public bool Waives(Exemption exemption, string? node = null, params string[] peers) => Waives(exemption, now(), now(), node, peers);

    /// <summary>Whether an exemption applies at some point of this time. If so, it is counted once per node and end time.</summary>
    public bool Waives(Exemption exemption, long from, long to, string? node = null, params string[] peers)
    {
        lock (_gate)
        {
            if (exemption.Faults.Length > 0 && !Array.Exists(exemption.Faults, Explains))
                return false;
            if (_counted.Add((exemption.Name, to, node)))
                Checks.Add($"{Exemption.Prefix}{exemption.Name}", isWaived: true);
            return true;
        }

        bool Explains(string kind) => _faults.TryGetValue(kind, out var faults) && faults.Exists(fault =>
            fault.Window.From <= to && fault.Window.Outlasts(from, exemption)
            // These shapes also cut links between nodes that they do not name.
            && (kind is "bridge" or "ring" || Reaches(fault.Nodes)));

        bool Reaches(string[] faulty) => exemption.Reach == Exemption.Scope.Cluster || faulty.Contains(node, StringComparer.Ordinal)
            || (exemption.Reach == Exemption.Scope.Peer && faulty.Intersect(peers, StringComparer.Ordinal).Any());
    }

    /// <summary>When a fault of this kind last affected a node, or 0.</summary>
    public long Latest(string kind, string node)
    {
        lock (_gate)
        {
            return _faults.GetValueOrDefault(kind, []).Where(fault => fault.Nodes.Contains(node, StringComparer.Ordinal))
                .Max(fault => (long?)Math.Min(fault.Window.To, now())) ?? 0;
        }
    }

    /// <summary>Whether one partition separated two nodes during the whole time.</summary>
    public bool Separates(int one, int other, long from, long to)
    {
        lock (_gate)
            return _partitions.Exists(each => each.Window.From < from && to < each.Window.To && each.Side.Contains(one) != each.Side.Contains(other));
    }

    private Window Add(string kind, string[] nodes, Window window)
    {
        lock (_gate)
            _faults[kind] = [.. _faults.GetValueOrDefault(kind, []), (nodes, window)];
        return window;
    }

    private sealed class Window(Func<long> now, long aftermath = 0) : IDisposable
    {
        public long From { get; } = now();

        public long To { get; private set; } = long.MaxValue;

        public bool Outlasts(long time, Exemption exemption) => time <= To + (aftermath + (exemption.Seconds * 1e9));

        public void Dispose() => To = now();
    }
}
