namespace ActorDist.Simulation.Scheduling;

/// <summary>A stream of random numbers: SplitMix64 (Steele, Lea and Flood, 2014).</summary>
internal sealed class SplitMix(ulong seed)
{
    private ulong _state = Mix(seed);

    public static ulong Mix(ulong value)
    {
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }

    public ulong Next() => Mix(_state += 0x9E3779B97F4A7C15);

    public bool OneIn(uint count) => Next() % count == 0;

    public TimeSpan Between(TimeSpan least, TimeSpan most) => least + new TimeSpan((long)(Next() % (ulong)(most - least).Ticks));
}
