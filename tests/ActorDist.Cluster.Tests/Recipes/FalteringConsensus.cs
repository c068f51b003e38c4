using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes.Granting;

namespace ActorDist.Cluster.Tests.Recipes;

/// <summary>
/// Real registers that imitate a failing disk. The first change of a lock is applied but not confirmed, and all later ones are
/// rejected.
/// </summary>
internal sealed class FalteringConsensus(IConsensus registers) : IConsensus
{
    private bool _hasFaltered;

    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => registers.ListAsync(kind, after, limit);

    public async Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
    {
        if (_hasFaltered)
            return Ended(OutcomeKind.Failed, "no room on the disk");
        var answer = await registers.ExecuteAsync(key, body, options);
        _hasFaltered = key.Kind.SequenceEqual(LockMachine.KindName);
        return _hasFaltered ? Ended(OutcomeKind.Unknown, "no answer in time") : answer;
    }

    private static ConsensusAnswer Ended(OutcomeKind kind, string reason) => new(new Outcome(kind, null, default, reason), Age: null, LastQuorumContact: null);
}
