namespace ActorDist.Lab.Soak.Workloads;

/// <summary>
/// A client's chance, and the nodes that it goes to. One that goes to any node spends nearly all of a cut waiting at those that are cut off, and shows little of
/// the majority. A wary one stays away for a while from a node that has kept it waiting.
/// </summary>
/// <param name="seed">Of the chance.</param>
/// <param name="isWary">Whether it stays away.</param>
/// <param name="time">Its clock.</param>
internal sealed class ClientChance(int seed, bool isWary, TimeProvider time) : Random(seed)
{
    private static readonly TimeSpan LongWait = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Away = TimeSpan.FromSeconds(15);
    private readonly Dictionary<int, long> _leftAt = [];
    private (int Node, long Since)? _last;

    /// <summary>The node to ask next; the time since the last call counts as a wait at the last one.</summary>
    /// <param name="nodes">How many there are.</param>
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

    /// <summary>The door of <see cref="NextNode"/>.</summary>
    /// <param name="doors">One for each node.</param>
    public T NextDoor<T>(IReadOnlyList<T> doors) => doors[NextNode(doors.Count)];
}
