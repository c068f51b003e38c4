namespace ActorDist.Simulation.Networking;

/// <summary>The path from one machine to another. Faults on it may overlap.</summary>
internal sealed class Link(Machine from, Machine to)
{
    private int _blocks;

    /// <summary>Added to the latency of each packet.</summary>
    public TimeSpan Delay { get; set; }

    /// <summary>Packets and connection attempts so far, delivered or not.</summary>
    public long Packets { get; private set; }

    /// <summary>How many of them found the link blocked.</summary>
    public long BlockedPackets { get; private set; }

    /// <summary>Computes a further delay from the length of each packet.</summary>
    public Func<int, TimeSpan>? Shaper { get; set; }

    public bool IsUp => _blocks == 0 && from.HasPower && to.HasPower;

    public void CountPacket()
    {
        Packets++;
        if (_blocks > 0)
            BlockedPackets++;
    }

    /// <summary>Holds packets back until <see cref="Unblock"/>, as TCP does during a partition.</summary>
    public void Block() => _blocks++;

    public void Unblock()
    {
        _blocks--;
        Network.Retransmit();
    }
}
