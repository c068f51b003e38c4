namespace ActorDist.Lab.Soak.Workloads;

/// <summary>The faults that change what a reference model may expect. Times are on the run's clock. Thread-safe.</summary>
internal sealed class FaultWindows(Func<long> now)
{
    private readonly Lock _gate = new();
    private readonly List<Window> _replicaChanges = [];
    private readonly List<(int[] Side, Window Window)> _partitions = [];

    /// <summary>Until then, all wall clocks have always been correct.</summary>
    public long ClocksAgreeUntil { get; set; }

    /// <summary>The number of leading nodes that form the replica set, except during a replica change.</summary>
    public int Replicas { get; init; } = int.MaxValue;

    /// <summary>Until the result is disposed, a disk may be lost or the replica set may differ.</summary>
    public IDisposable BeginReplicaChange()
    {
        var window = new Window(now);
        lock (_gate)
            _replicaChanges.Add(window);
        return window;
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
    public bool IsStable(long from, long to)
    {
        lock (_gate)
            return _replicaChanges.TrueForAll(change => change.To < from || change.From > to);
    }

    /// <summary>Whether one partition separated two nodes during the whole time.</summary>
    public bool Separates(int one, int other, long from, long to)
    {
        lock (_gate)
            return _partitions.Exists(each => each.Window.From < from && to < each.Window.To && each.Side.Contains(one) != each.Side.Contains(other));
    }

    private sealed class Window(Func<long> now) : IDisposable
    {
        public long From { get; } = now();

        public long To { get; private set; } = long.MaxValue;

        public void Dispose() => To = now();
    }
}
