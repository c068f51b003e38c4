using ActorDist.Harness.Clients;

namespace ActorDist.Lab.Traffic;

/// <summary>
/// Chooses the requests of a run so that errors cannot cancel out. A group has one request at a time, and is read before its next one.
/// Consecutive requests differ in size, so an error in one cannot hide a late repeat of the other. Thread-safe.
/// </summary>
/// <param name="run">The prefix of the request IDs. It must be new to the cluster.</param>
internal sealed class TrafficGroups(string run)
{
    /// <summary>Also the largest number of open requests.</summary>
    public const int MaxGroups = 128;

    /// <summary>The most servers that a group has at a time.</summary>
    public const int MaxSize = 4;

    /// <summary>The group keeps at least one server, because the minimum of 0 would absorb a repeated removal.</summary>
    private const int FirstChange = 3;

    private static readonly int[] Cycle = [2, 1, -2, -1];
    private static readonly TimeSpan StalledAfter = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Group> _groups = new(StringComparer.Ordinal);

    /// <summary>A stack keeps few groups in use. Each changing group costs the cluster a round of convergence per second.</summary>
    private readonly Stack<Group> _idle = new();

    private long _requests;

    public int Count
    {
        get
        {
            lock (_gate)
                return _groups.Count;
        }
    }

    public bool AreAllIdle
    {
        get
        {
            lock (_gate)
                return _idle.Count == _groups.Count;
        }
    }

    public IReadOnlyList<string> Names()
    {
        lock (_gate)
            return [.. _groups.Keys];
    }

    /// <summary>Adds an empty group, as TENANT/NAME.</summary>
    public void Add(string name)
    {
        var group = new Group(name);
        lock (_gate)
        {
            _groups.Add(name, group);
            _idle.Push(group);
        }
    }

    /// <summary>The next request, or null if every group is busy.</summary>
    public ScalingRequest? Next(TimeSpan now)
    {
        lock (_gate)
        {
            if (!_idle.TryPop(out var group))
                return null;

            var change = group.First is null ? FirstChange : Cycle[group.Turn];
            var request = new ScalingRequest($"{run}-{++_requests}", group.Name, change);
            group.First ??= request;
            group.Turn = (group.Turn + 1) % Cycle.Length;
            group.BusySince = now;
            return request;
        }
    }

    /// <summary>Call once the request is acknowledged and its group had the right size.</summary>
    public void Release(ScalingRequest request)
    {
        lock (_gate)
        {
            var group = _groups[request.GroupId];
            group.BusySince = null;
            _idle.Push(group);
        }
    }

    /// <summary>The number of groups that are idle, or whose request is not stalled, as it would be by a dead node.</summary>
    public int Usable(TimeSpan now)
    {
        lock (_gate)
            return _groups.Values.Count(group => group.BusySince is null || now - group.BusySince < StalledAfter);
    }

    /// <summary>The first request of each group that has no open one.</summary>
    public IReadOnlyList<ScalingRequest> Oldest()
    {
        lock (_gate)
            return [.. _idle.Select(group => group.First).OfType<ScalingRequest>()];
    }

    private sealed class Group(string name)
    {
        public string Name => name;

        public ScalingRequest? First { get; set; }

        public int Turn { get; set; }

        public TimeSpan? BusySince { get; set; }
    }
}
