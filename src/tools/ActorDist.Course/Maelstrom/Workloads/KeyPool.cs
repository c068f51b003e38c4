using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary>A small set of active keys for transactions and logs, with skewed access. Values are unique per key.</summary>
/// <param name="random">The random source.</param>
/// <param name="count">The number of active keys.</param>
/// <param name="mostWrites">The number of writes after which a key is replaced.</param>
internal sealed class KeyPool(SeededRandom random, int count, int mostWrites)
{
    private readonly long[] _keys = [.. Enumerable.Range(0, count)];
    private readonly int[] _writes = new int[count];
    private long _next = count;

    /// <summary>The active keys.</summary>
    public IReadOnlyList<long> Present => _keys;

    /// <summary>A key to read.</summary>
    public long Draw() => _keys[Place()];

    /// <summary>A key to write, and a value that it has never had.</summary>
    public (long Key, long Value) DrawWrite()
    {
        var place = Place();
        if (_writes[place] == mostWrites)
            (_keys[place], _writes[place]) = (_next++, 0);
        return (_keys[place], ++_writes[place]);
    }

    /// <summary>Picks a slot. Each is about twice as likely as the one before.</summary>
    private int Place()
    {
        var place = count - 1;
        while (place > 0 && random.Below(2) == 0)
            place--;
        return place;
    }
}
