using System.Collections.Concurrent;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>
/// The groups that may need an owner because of something that happened at this node: a decision, or the end of their owner. In memory only: what
/// a dead node had here, the leader finds.
/// </summary>
internal sealed class FollowUps
{
    private readonly ConcurrentDictionary<string, byte> _groups = new(StringComparer.Ordinal);

    public void Add(string group) => _groups.TryAdd(group, 0);

    /// <summary>Takes them out before they are read: what is decided meanwhile adds its group again.</summary>
    public IReadOnlyList<string> TakeAll() => [.. _groups.Keys.Where(group => _groups.TryRemove(group, out _))];
}
