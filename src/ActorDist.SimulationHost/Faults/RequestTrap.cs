using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.SimulationHost.Faults;

/// <summary>
/// Holds back a group's answer to scaling requests on a node that is about to crash. A crash at a random time would almost never fall
/// between the change of the group and the record of the outcome.
/// </summary>
internal sealed class RequestTrap(IConsensus own) : IConsensus
{
    /// <summary>Far longer than it takes the fault injector to notice.</summary>
    private static readonly TimeSpan Hold = TimeSpan.FromSeconds(5);

    public bool IsArmed { get; set; }

    public bool HasCaught { get; private set; }

    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) =>
        IsArmed && key.Kind is ScalingGroupStateMachine.KindName && ScaleBatch.Is(body.Span)
            ? HoldAsync(own.ExecuteAsync(key, body, options))
            : own.ExecuteAsync(key, body, options);

    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit) => own.ListAsync(kind, after, limit);

    public Task<byte[]?> FindReplyAsync(RegisterKey key, ReadOnlyMemory<byte> read, string idempotencyKey, ReadOnlyMemory<byte> request) =>
        own.FindReplyAsync(key, read, idempotencyKey, request);

    private async Task<ConsensusAnswer> HoldAsync(Task<ConsensusAnswer> batch)
    {
        var answer = await batch;
        HasCaught |= answer.Outcome.Kind == OutcomeKind.Done;
        await Task.Delay(Hold, CancellationToken.None);
        return answer;
    }
}
