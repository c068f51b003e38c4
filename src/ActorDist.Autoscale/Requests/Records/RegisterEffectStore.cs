using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// Stores each request's effect in its own register. An effect is written once, and is durable on a majority before it is acknowledged.
/// </summary>
internal sealed class RegisterEffectStore(IConsensus consensus) : IEffectStore
{
    private static readonly byte[] Get = EffectCommand.Get();

    /// <inheritdoc />
    public async Task<EffectRead> ReadAsync(string requestId)
    {
        var answer = await consensus.ExecuteAsync(
            EffectStateMachine.KeyOf(requestId), Get, new OperationOptions(ReadMode.Linearizable));
        return answer.Outcome.Kind == OutcomeKind.Done
            ? new EffectRead(EffectStateMachine.Standing(requestId, answer.Outcome.Reply.Span))
            : new EffectRead(null, ReasonOf(answer.Outcome));
    }

    /// <inheritdoc />
    public async Task<EffectWrite> WriteAsync(ScalingEffect effect)
    {
        // The owner of a request is the only node that writes its register, and does so once.
        var answer = await consensus.ExecuteAsync(
            EffectStateMachine.KeyOf(effect.RequestId), EffectCommand.Record(effect), new OperationOptions(ProposeHere: true));
        if (answer.Outcome.Kind == OutcomeKind.Failed)
            return new EffectWrite(EffectWriteStatus.Failed, ReasonOf(answer.Outcome));
        if (answer.Outcome.Kind != OutcomeKind.Done)
            return new EffectWrite(EffectWriteStatus.Unknown, ReasonOf(answer.Outcome));
        if (EffectStateMachine.Standing(effect.RequestId, answer.Outcome.Reply.Span) is { } standing && standing != effect)
            return EffectWrite.ConflictWith(standing);
        return EffectWrite.Written;
    }

    /// <inheritdoc />
    public async Task<EffectPage> ListAsync(string after, int limit)
    {
        var keys = await consensus.ListAsync(EffectStateMachine.KindName, after, limit);
        var ids = keys.Select(key => key.Text[(EffectStateMachine.KindName.Length + 1)..]).ToArray();
        var reads = await Task.WhenAll(ids.Select(ReadAsync));
        var unread = Array.FindIndex(reads, read => read.Error is not null);
        if (unread >= 0)
            throw new QuorumUnavailableException($"Request {ids[unread]} could not be read: {reads[unread].Error}.");
        return new EffectPage([.. reads.Select(read => read.Effect).OfType<ScalingEffect>()], ids.Length == limit ? ids[^1] : null);
    }

    private static string ReasonOf(in Outcome outcome) => outcome.Reason ?? "no reason is known";
}
