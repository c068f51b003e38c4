namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// A client's random source and node selection. A client that picks nodes uniformly spends most of a partition waiting on the minority, and
/// barely tests the majority.
/// </summary>
/// <param name="seed">The random seed.</param>
/// <param name="isWary">Temporarily avoids nodes that answered slowly.</param>
/// <param name="time">Its clock.</param>
internal sealed class ClientRandom(int seed, bool isWary, TimeProvider time) : Random(seed)
{
    private static readonly TimeSpan LongWait = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Away = TimeSpan.FromSeconds(15);
    private readonly Dictionary<int, long> _leftAt = [];
    private (int Node, long Since)? _last;

    /// <summary>Picks the next node index. The time since the last call counts as the previous node's latency.</summary>
    public int NextNode(int nodes)
    {
        var now = time.GetTimestamp();
        if (isWary && _last is var (last, since) && time.GetElapsedTime(since, now) >= LongWait)
            _leftAt[last] = now;
        int[] quick = [.. Enumerable.Range(0, nodes).Where(node => !_leftAt.TryGetValue(node, out var left) || time.GetElapsedTime(left, now) >= Away)];
        var next = quick.Length == 0 ? Next(nodes) : quick[Next(quick.Length)];
        _last = (next, now);
        return next;
    }

    /// <summary>Picks from a list of per-node clients with <see cref="NextNode"/>.</summary>
    public T NextOf<T>(IReadOnlyList<T> apis) => apis[NextNode(apis.Count)];
}
