using ActorDist.Core.Consensus.Proposing;

namespace ActorDist.Course.Experiments.Consensus;

/// <summary>No backoff: a rejected proposer retries after 1 ms.</summary>
internal sealed class AtOnce : IBackoff
{
    /// <inheritdoc/>
    public long Delay(int attempt) => 1;
}
