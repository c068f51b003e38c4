using ActorDist.Cluster.AkkaBindings;
using Akka.Cluster;
using Akka.DistributedData;

namespace ActorDist.Cluster.Crdts.Merging;

/// <summary>Exact arithmetic for Akka's counters, which keep a 64-bit total for each node and let their additions wrap.</summary>
internal static class AkkaCounters
{
    public static bool IsCounter(IReplicatedData state) => state is GCounter or PNCounter;

    public static Int128 Value(GCounter counter) => counter.State.Values.Aggregate(Int128.Zero, (sum, total) => sum + total);

    public static Int128 Value(PNCounter counter) => Value(counter.Increments) - Value(counter.Decrements);

    /// <exception cref="CrdtRefusedException">The node's total would exceed 64 bits.</exception>
    public static GCounter Add(GCounter counter, UniqueAddress node, ulong amount)
    {
        var total = counter.State.GetValueOrDefault(node);
        if (amount > ulong.MaxValue - total)
        {
            throw new CrdtRefusedException(
                CrdtRefusal.TooLarge, $"this node has counted {total}, and {amount} more would exceed its limit of {ulong.MaxValue}");
        }

        return counter.Increment(node, amount);
    }

    /// <inheritdoc cref="Add(GCounter, UniqueAddress, ulong)"/>
    public static PNCounter Add(PNCounter counter, UniqueAddress node, Int128 amount) => amount >= 0
        ? new PNCounter(Add(counter.Increments, node, (ulong)amount), counter.Decrements)
        : new PNCounter(counter.Increments, Add(counter.Decrements, node, (ulong)-amount));

    /// <summary>Whether pruning can add the removed node's totals to those of the heir.</summary>
    public static bool CanCollapse(IReplicatedData state, UniqueAddress removed, UniqueAddress heir) => state switch
    {
        GCounter counter => counter.State.GetValueOrDefault(removed) <= ulong.MaxValue - counter.State.GetValueOrDefault(heir),
        PNCounter counter => CanCollapse(counter.Increments, removed, heir) && CanCollapse(counter.Decrements, removed, heir),
        PNCounterDictionary<string> map => map.Map().Entries.Values.All(counter => CanCollapse(counter, removed, heir)),
        _ => true,
    };
}
