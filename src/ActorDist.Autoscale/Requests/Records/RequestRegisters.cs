using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Autoscale.Requests.Records;

/// <summary>Reads and writes a request's registers. A failed or unknown outcome throws <see cref="QuorumUnavailableException"/>.</summary>
internal sealed class RequestRegisters(IConsensus consensus)
{
    /// <summary>Before a restore writes anything, it makes new registers start above this version.</summary>
    private const long FirstRestoredVersion = 1L << 40;

    private Task<IReadOnlyList<RegisterKey>>? _firstEffect;

    public async Task<ScalingEffect?> ReadEffectAsync(string id)
    {
        var content = await ExecuteAsync(EffectStateMachine.KeyOf(id), EffectCommand.Get(), ReadMode.Linearizable);
        return EffectStateMachine.Standing(id, content.Span);
    }

    public Task<ReadOnlyMemory<byte>> ReadTargetAsync(string id) =>
        ExecuteAsync(RequestTargetStateMachine.KeyOf(id), RequestTargetStateMachine.Get(), ReadMode.Linearizable);

    /// <summary>Returns the register's content after the command.</summary>
    public Task<ReadOnlyMemory<byte>> WriteTargetAsync(string id, byte[] command) =>
        ExecuteAsync(RequestTargetStateMachine.KeyOf(id), command, read: null);

    public Task<RequestRecord> ReadAsync(string id) => RequestRecord.OfAsync(id, ReadEffectAsync(id), ReadTargetAsync(id));

    /// <summary>The group that a request addressed by this name, or null if there was no such request.</summary>
    public async Task<string?> FindGroupAsync(string id, string tenant, string name)
    {
        if (ScalingRequest.ValidateId(nameof(id), id) is not null)
            return null;

        var record = await ReadAsync(id);
        if (record.Target is not { } target)
            return null;
        return (target.Tenant, target.Name) == (tenant, name) ? target.Group : null;
    }

    /// <summary>
    /// Stores a claim unless the ID is bound. A new claim does not prove that a request is new, because 0.1.323 stored effects without
    /// targets. So <c>request/ID</c> is read too, unless the cluster had no such register and has restored no other cluster's backup.
    /// </summary>
    public async Task<RequestRecord> ClaimAsync(RequestClaim claim)
    {
        var effect = await HadEffectsAsync() ? ReadEffectAsync(claim.Id) : null;
        var (stored, version) = await ProposeAsync(
            RequestTargetStateMachine.KeyOf(claim.Id), RequestTargetStateMachine.Claim(claim), read: null);
        var record = RequestRecord.Of(claim.Id, effect: null, stored.Span);
        var isCertainlyNew = effect is null && record.Claim == claim && version < FirstRestoredVersion;
        if (isCertainlyNew)
            return record;

        var storedEffect = await (effect ?? ReadEffectAsync(claim.Id));
        return RequestRecord.Of(claim.Id, storedEffect, stored.Span);
    }

    public async Task<ReadOnlyMemory<byte>> ExecuteAsync(RegisterKey key, byte[] command, ReadMode? read) =>
        (await ProposeAsync(key, command, read)).Reply;

    /// <summary>The cluster's uptime in periods of the idempotency ledger.</summary>
    public async Task<long> ReadPeriodAsync()
    {
        var ledger = await ExecuteAsync(KeyLedgerStateMachine.Key, KeyLedgerStateMachine.Get(), ReadMode.Linearizable);
        return KeyLedger.Decode(ledger.Span).Period;
    }

    /// <summary>Stores a target unless the ID is bound. The result does not include <c>request/ID</c>.</summary>
    public Task<RequestRecord> SettleAsync(RequestTarget target) =>
        WriteRecordAsync(target.Effect.RequestId, RequestTargetStateMachine.Settle(target));

    /// <summary>Stores a marker unless the ID is bound. The result does not include <c>request/ID</c>.</summary>
    public Task<RequestRecord> MarkAsync(KeyMarker marker) => WriteRecordAsync(marker.Id, RequestTargetStateMachine.Mark(marker));

    /// <summary>Compare-and-swap. Returns whether the register now holds the new content.</summary>
    public async Task<bool> SwapAsync(string id, ReadOnlyMemory<byte> expected, byte[] next) =>
        (await WriteTargetAsync(id, RequestTargetStateMachine.Swap(expected, next))).Span.SequenceEqual(next);

    /// <summary>The claim with this token, or null if it has expired.</summary>
    public async Task<RequestClaim?> ReadClaimAsync(string id, ulong token) => ClaimIn(await ReadTargetAsync(id), id, token);

    /// <summary>Tries to update a claim. Returns the stored claim whether or not it changed, or null if it has expired.</summary>
    public async Task<RequestClaim?> UpdateAsync(RequestClaim claim) =>
        ClaimIn(await WriteTargetAsync(claim.Id, RequestTargetStateMachine.Update(claim)), claim.Id, claim.Token);

    /// <summary>Like <see cref="UpdateAsync"/>, but returns false if the outcome is failed or unknown.</summary>
    public async Task<bool> TryUpdateAsync(RequestClaim claim) =>
        (await SendAsync(RequestTargetStateMachine.KeyOf(claim.Id), RequestTargetStateMachine.Update(claim), read: null))
        .Outcome.Kind == OutcomeKind.Done;

    private static RequestClaim? ClaimIn(ReadOnlyMemory<byte> content, string id, ulong token) =>
        RequestClaim.Decode(id, content.Span) is { } claim && claim.Token == token ? claim : null;

    private async Task<RequestRecord> WriteRecordAsync(string id, byte[] command) =>
        RequestRecord.Of(id, effect: null, (await WriteTargetAsync(id, command)).Span);

    /// <summary>
    /// Whether the cluster has any <c>request/ID</c> register. The check runs once in the background, and the result is true until it
    /// completes.
    /// </summary>
    private async ValueTask<bool> HadEffectsAsync()
    {
        var listing = _firstEffect;
        if (listing is null || listing.IsFaulted)
        {
            listing = consensus.ListAsync(EffectStateMachine.KindName, "", 1);
            _firstEffect = listing;
        }

        return !listing.IsCompletedSuccessfully || (await listing).Count > 0;
    }

    private async Task<(ReadOnlyMemory<byte> Reply, long? Version)> ProposeAsync(RegisterKey key, byte[] command, ReadMode? read)
    {
        var outcome = (await SendAsync(key, command, read)).Outcome;
        if (outcome.Kind != OutcomeKind.Done)
            throw new QuorumUnavailableException($"{key}: {outcome.Reason}");
        return (outcome.Reply, outcome.Version);
    }

    private Task<ConsensusAnswer> SendAsync(RegisterKey key, byte[] command, ReadMode? read) =>
        consensus.ExecuteAsync(key, command, new OperationOptions(read, ProposeHere: true));
}
