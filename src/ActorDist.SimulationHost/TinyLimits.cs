using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Storage.Journaling;
using ActorDist.Mutants;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.SimulationHost;

/// <summary>Shrinks the limits that have no setting, so that a few operations reach the code for paging and eviction.</summary>
internal static class TinyLimits
{
    private static readonly (int, int, int) Shipped = (RequestLedger.ClosedKept, Segment.Size, DurableStateWriter.SmallState);

    /// <summary>Sets the limits that all nodes of this process share. Null restores the shipped ones.</summary>
    public static void ApplyShared(int? limit)
    {
        (RequestLedger.ClosedKept, Segment.Size, DurableStateWriter.SmallState) = Shipped;
        if (limit is { } small)
            (RequestLedger.ClosedKept, Segment.Size, DurableStateWriter.SmallState) = (small - 2, small * 160 * 1024, small * 128);
    }

    public static void Apply(IServiceCollection node, int limit)
    {
        node.Replace<EngineOptions>((engine, _) => engine with
        {
            Adjust = options => options with
            {
                RememberedOperations = limit,
                MaxBatch = limit,
                PreparedRegisters = limit,
                ChosenMarks = limit,
                PageRegisters = limit,
            },
        });
        node.Replace<QuorumNodeOptions>((engine, _) => engine with
        {
            Adjust = options => options with { RememberedMints = limit, EpochLease = (ulong)limit, BatchObjects = limit, BuildPage = limit },
        });
    }
}
