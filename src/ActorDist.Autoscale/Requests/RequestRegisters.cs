using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests;

/// <summary>The two registers of a request. An operation that is not done throws <see cref="QuorumUnavailableException"/>.</summary>
internal sealed class RequestRegisters(IConsensus consensus)
{
    private static readonly byte[] Prepare = [EffectCommand.Format, (byte)EffectOperation.Prepare];

    public Task<ScalingEffect?> ReadEffectAsync(string id) => EffectAsync(id, EffectCommand.Get(), ReadMode.Linearizable);

    /// <inheritdoc cref="EffectOperation.Prepare"/>
    public Task<ScalingEffect?> PrepareEffectAsync(string id) => EffectAsync(id, Prepare, read: null);

    public Task<ReadOnlyMemory<byte>> ReadTargetAsync(string id) =>
        ExecuteAsync(RequestTargetStateMachine.KeyOf(id), RequestTargetStateMachine.Get(), ReadMode.Linearizable);

    /// <summary>Returns the register's content after the command.</summary>
    public Task<ReadOnlyMemory<byte>> WriteTargetAsync(string id, byte[] command) =>
        ExecuteAsync(RequestTargetStateMachine.KeyOf(id), command, read: null);

    /// <summary>The claim with this token, or null if it has expired.</summary>
    public async Task<RequestClaim?> ReadClaimAsync(string id, ulong token) => ClaimIn(await ReadTargetAsync(id), id, token);

    /// <summary>Returns the claim after the update, which it may have refused, or null if it has expired.</summary>
    public async Task<RequestClaim?> UpdateAsync(RequestClaim claim) =>
        ClaimIn(await WriteTargetAsync(claim.Id, RequestTargetStateMachine.Update(claim)), claim.Id, claim.Token);

    private static RequestClaim? ClaimIn(ReadOnlyMemory<byte> content, string id, ulong token) =>
        RequestClaim.Decode(id, content.Span) is { } claim && claim.Token == token ? claim : null;

    private async Task<ScalingEffect?> EffectAsync(string id, byte[] command, ReadMode? read) =>
        EffectStateMachine.Standing(id, (await ExecuteAsync(EffectStateMachine.KeyOf(id), command, read)).Span);

    private async Task<ReadOnlyMemory<byte>> ExecuteAsync(RegisterKey key, byte[] command, ReadMode? read)
    {
        var outcome = (await consensus.ExecuteAsync(key, command, new OperationOptions(read, ProposeHere: true))).Outcome;
        return outcome.Kind == OutcomeKind.Done ? outcome.Reply : throw new QuorumUnavailableException($"{key}: {outcome.Reason}");
    }
}
