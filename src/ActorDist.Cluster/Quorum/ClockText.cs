using System.Globalization;
using ActorDist.Core.Clocks;
using ActorDist.Core.Quorum.Placing;

namespace ActorDist.Cluster.Quorum;

/// <summary>
/// Formats vector clocks and dots, like <c>{n1:3, n2:1}</c> and <c>n1:3</c>. A former replica appears as a prefix of its ID. If a replica
/// has entries in several epochs, the epoch is included: <c>n1/17:2</c>.
/// </summary>
internal static class ClockText
{
    private const int DiskDigits = 8;

    /// <summary>Formats a vector clock, using the ring's replica names.</summary>
    public static string Of(VectorClock clock, ReplicaRing ring) => clock.ToString(origin => NameOf(origin, clock, ring));

    /// <summary>Formats a dot. The clock that contains it determines whether the epoch is shown.</summary>
    public static string Of(Dot dot, VectorClock clock, ReplicaRing ring) =>
        string.Create(CultureInfo.InvariantCulture, $"{NameOf(dot.Origin, clock, ring)}:{dot.Counter}");

    private static string NameOf(Origin origin, VectorClock clock, ReplicaRing ring)
    {
        var name = ring.IndexOf(origin.Replica) < 0 ? origin.Replica.ToString()[..DiskDigits] : ring.NameOf(origin.Replica);
        var epochs = 0;
        foreach (ref readonly var entry in clock.Entries)
            epochs += entry.Origin.Replica == origin.Replica ? 1 : 0;
        return epochs > 1 ? string.Create(CultureInfo.InvariantCulture, $"{name}/{origin.Epoch}") : name;
    }
}
