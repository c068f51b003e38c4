namespace ActorDist.Course.Experiments.Mailboxes;

/// <summary>A counter that yields between its read and its write, to expose races.</summary>
internal sealed class SharedCounter
{
    private int _inside;
    private int _mostInside;
    private long _value;

    /// <summary>The current count.</summary>
    public long Value => Volatile.Read(ref _value);

    /// <summary>The peak number of concurrent increments. It is 1 under mutual exclusion.</summary>
    public int MostInside => Volatile.Read(ref _mostInside);

    /// <summary>Adds one: read, yield, write.</summary>
    public async Task IncrementAsync()
    {
        var seen = Volatile.Read(ref _value);
        var inside = Interlocked.Increment(ref _inside);
        for (var most = MostInside; inside > most; most = MostInside)
            Interlocked.CompareExchange(ref _mostInside, inside, most);
        await Task.Yield();
        Interlocked.Decrement(ref _inside);
        Volatile.Write(ref _value, seen + 1);
    }
}
