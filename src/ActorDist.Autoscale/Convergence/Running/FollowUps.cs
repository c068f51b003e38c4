using System.Collections.Concurrent;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>
/// The groups that may need an owner because of something that happened at this node: a decision, or the end of their owner. In memory only: what
/// a dead node had here, the leader finds.
/// </summary>
internal sealed class FollowUps
{
    private readonly ConcurrentDictionary<string, byte> _groups = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<string> _order = new();

    public void Add(string group)
    {
        if (_groups.TryAdd(group, 0))
            _order.Enqueue(group);
    }

    /// <summary>Removes the oldest entries before they are read, so that a decision made meanwhile adds its group again.</summary>
    public IReadOnlyList<string> Take(int limit)
    {
        var taken = new List<string>();
        for (var left = Math.Min(limit, _order.Count); left > 0 && _order.TryDequeue(out var group); left--)
        {
            _groups.TryRemove(group, out _);
            taken.Add(group);
        }

        return taken;
    }
}
