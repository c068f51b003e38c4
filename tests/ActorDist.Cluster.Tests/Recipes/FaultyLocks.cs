using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Tests.Recipes;

/// <summary>Real registers, with a function that may delay or lose each command to a lock, or its answer.</summary>
internal sealed class FaultyLocks(IConsensus registers, Func<Func<Task<ConsensusAnswer>>, Task<ConsensusAnswer>> fault) : IConsensus
{
    public static IRecipes At(RegisterNode node, Func<Func<Task<ConsensusAnswer>>, Task<ConsensusAnswer>> fault) =>
        ActivatorUtilities.CreateInstance<RecipeClient>(node.Part<IServiceProvider>(), new FaultyLocks(node.Consensus, fault));

    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => registers.ListAsync(kind, after, limit);

    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) =>
        key.Kind is "session" ? registers.ExecuteAsync(key, body, options) : fault(() => registers.ExecuteAsync(key, body, options));
}
