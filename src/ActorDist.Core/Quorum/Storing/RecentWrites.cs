using System.Runtime.InteropServices;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>
/// Remembers recent writes in memory to deduplicate resent messages. A resend across a crash may add an identical sibling, which loses no
/// data.
/// </summary>
internal sealed class RecentWrites(int capacity)
{
    private readonly Dictionary<Source, Dot?> _dots = [];
    private readonly Queue<Source> _order = new();

    public bool TryGet(ReplicaId from, long request, out Dot? dot) => _dots.TryGetValue(new Source(from, request), out dot);

    public void Add(ReplicaId from, long request, Dot? dot)
    {
        if (_order.Count >= capacity)
            _dots.Remove(_order.Dequeue());
        var source = new Source(from, request);
        _order.Enqueue(source);
        _dots[source] = dot;
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Source(ReplicaId From, long Request);
}
