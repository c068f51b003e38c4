using System.Collections.Concurrent;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>
/// The groups that may need a wake because this node changed them or their owner stopped here. The queue is in memory only. If the node
/// dies, the leader's full scan finds these groups. If the node was not a member and never returns, reconciliation finds them.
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

    /// <summary>Dequeues the oldest groups. The caller reads them afterwards, so a concurrent change queues its group again.</summary>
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
