using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Mutants;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.SimulationHost;

/// <summary>Shrinks the limits that have no setting, so that a few operations reach the code for paging and eviction.</summary>
internal static class TinyLimits
{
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
