using ActorDist.Simulation.Networking;

namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>Measures how long each pair of machines has been unable to exchange messages.</summary>
internal sealed class LinkWatch(IReadOnlyList<SimulatedNode> nodes, FailoverTimes times)
{
    private readonly Dictionary<(SimulatedNode, SimulatedNode), double> _silences = [];

    /// <summary>Returns whether a link has just broken or healed.</summary>
    public bool Sample(double elapsed)
    {
        var hasChanged = false;
        foreach (var (a, b) in nodes.SelectMany(a => nodes.Where(b => a != b), (a, b) => (a, b)))
        {
            var wasBroken = IsBroken(a, b);
            _silences[(a, b)] = IsSilent(a, b) ? _silences.GetValueOrDefault((a, b)) + elapsed : 0;
            hasChanged |= wasBroken != IsBroken(a, b);
        }

        return hasChanged;
    }

    public bool AreConnected(Incarnation a, Incarnation b) =>
        (a.HasMet(b) || b.HasMet(a)) && !IsBroken(a.Node, b.Node) && !Rejects(a, b) && !Rejects(b, a);

    /// <summary>Whether the link is slow enough that a failure detector might consider it broken.</summary>
    public bool IsSlow(Incarnation a, Incarnation b)
    {
        var (there, back) = (Between(a.Node, b.Node), Between(b.Node, a.Node));
        return (there.Shaper ?? back.Shaper) is not null || (there.Delay + back.Delay).TotalSeconds >= times.Silence;
    }

    public double Silence(Incarnation a, Incarnation b) => _silences.GetValueOrDefault((a.Node, b.Node));

    public bool IsPerfect(Incarnation a, Incarnation b) =>
        Silence(a, b) == 0 && Between(a.Node, b.Node) is { Delay.Ticks: 0, Shaper: null };

    /// <summary>Whether the link has too much latency for a shard to move in time.</summary>
    public static bool IsLagging(Incarnation a, Incarnation b) =>
        Between(a.Node, b.Node) is { Delay.TotalSeconds: > 0.2 } or { Shaper: not null };

    public static bool IsSilent(SimulatedNode a, SimulatedNode b) =>
        a.Machine.IsPaused || b.Machine.IsPaused || !Between(a, b).IsUp || !Between(b, a).IsUp;

    private static Link Between(SimulatedNode from, SimulatedNode to) => Network.Between(from.Machine, to.Machine);

    /// <summary>A node that was downed after a long enough absence stays disconnected when its link heals.</summary>
    private bool Rejects(Incarnation a, Incarnation b) =>
        a != b && b.Excluded >= times.Tolerance && a.HasDowned(b);

    private bool IsBroken(SimulatedNode a, SimulatedNode b) => _silences.GetValueOrDefault((a, b)) >= times.Silence;
}
