using ActorDist.Testbed.Clients;

namespace ActorDist.Lab.Traffic;

/// <summary>
/// Chooses the requests of a run so that errors cannot cancel out. A group has one request at a time, and is read before its next one.
/// Consecutive requests differ in size, so an error in one cannot hide a late repeat of the other. Thread-safe.
/// </summary>
/// <param name="run">The tenant, and the prefix of the request IDs. It must be new to the cluster.</param>
internal sealed class TrafficGroups(string run)
{
    /// <summary>Also the largest number of open requests.</summary>
    public const int MaxGroups = 128;

    /// <summary>The group keeps at least one server, because the minimum of 0 would absorb a repeated removal.</summary>
    private const int FirstChange = 3;

    private static readonly int[] Cycle = [2, 1, -2, -1];

    private readonly Lock _gate = new();
    private readonly Stack<string> _idle = new();
    private readonly Dictionary<string, (ScalingRequest First, int Count)> _groups = new(StringComparer.Ordinal);
    private long _requests;

    /// <summary>The next request, or null if every group is busy.</summary>
    public ScalingRequest? Next()
    {
        lock (_gate)
        {
            if (_idle.TryPop(out var group))
            {
                var (first, count) = _groups[group];
                _groups[group] = (first, (count + 1) % Cycle.Length);
                return new ScalingRequest($"{run}-{++_requests}", group, Cycle[count]);
            }

            if (_groups.Count == MaxGroups)
                return null;
            var request = new ScalingRequest($"{run}-{++_requests}", $"{run}/traffic-{_groups.Count + 1}", FirstChange);
            _groups[request.GroupId] = (request, 1);
            return request;
        }
    }

    /// <summary>Call once the request is acknowledged and its group had the right size.</summary>
    public void Release(ScalingRequest request)
    {
        lock (_gate)
            _idle.Push(request.GroupId);
    }

    /// <summary>The first request of each group that has no open one.</summary>
    public IReadOnlyList<ScalingRequest> Oldest()
    {
        lock (_gate)
            return [.. _idle.Select(group => _groups[group].First)];
    }
}
