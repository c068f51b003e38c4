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
    /// <summary>Sets the limits that all nodes of this process share.</summary>
    public static void ApplyShared(int limit)
    {
        RequestLedger.ClosedKept = limit - 2;
        Segment.Size = limit * 160 * 1024;
        DurableStateWriter.SmallState = limit * 128;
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
