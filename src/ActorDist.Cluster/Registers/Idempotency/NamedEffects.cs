using System.Text;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;

namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>
/// Provides idempotency keys (<see cref="IdempotentOperations"/>) for operations outside the registers. The key is claimed by consensus
/// before the operation starts, and the reply is stored afterwards. After a crash in between, the outcome stays unknown and the operation is not
/// repeated, so it runs at most once.
/// </summary>
internal sealed class NamedEffects
{
    /// <summary>The maximum size of a stored reply, in bytes.</summary>
    public const int MaxAnswer = RegisterState.MaxReplyBytes - 1;

    private const byte Begun = 0;
    private const byte Ended = 1;

    /// <summary>Followed by the reason.</summary>
    private const byte Rejected = 2;

    /// <summary>A character takes up to three bytes.</summary>
    private const int MaxReasonLength = MaxAnswer / 3;

    private readonly ConsensusClient _registers;
    private readonly IdempotencyStore _keyStore;

    internal NamedEffects(ConsensusClient registers, IdempotencyStore keyStore) => (_registers, _keyStore) = (registers, keyStore);

    /// <summary>The epoch to send to the client that generated this key, for its next keys. Null if there is none to send.</summary>
    public long? EpochFor(string key) => GeneratedKey.Is(key) ? _keyStore.Epoch : null;

    /// <summary>Claims an idempotency key.</summary>
    /// <param name="scope">The key's namespace, such as the object being changed.</param>
    /// <param name="name">The idempotency key.</param>
    /// <param name="request">The request, which a retry must match.</param>
    /// <exception cref="FormatException">The key is empty or too long.</exception>
    public Task<EffectClaim> ClaimAsync(string scope, string name, ReadOnlyMemory<byte> request) =>
        WithAttemptAsync(scope, name, request, BeginAsync);

    /// <summary>Claims an idempotency key for a request that has several equivalent encodings.</summary>
    /// <param name="scope">The key's namespace, such as the object being changed.</param>
    /// <param name="name">The idempotency key.</param>
    /// <param name="request">The request as sent. Old records match only this.</param>
    /// <param name="canonical">The request in canonical form.</param>
    /// <exception cref="FormatException">The key is empty or too long.</exception>
    public Task<EffectClaim> ClaimAsync(string scope, string name, ReadOnlyMemory<byte> request, ReadOnlyMemory<byte> canonical)
    {
        var hash = (long)(KeyedRequest.Of(canonical.Span) >> 1);
        return WithAttemptAsync(scope, name, request, attempt => BeginAsync(attempt with { Canonical = hash }));
    }

    /// <summary>
    /// Stores one value per idempotency key. The first one wins, and every caller gets it as <see cref="EffectClaim.Answer"/>.
    /// </summary>
    /// <param name="scope">The key's namespace.</param>
    /// <param name="name">The idempotency key.</param>
    /// <param name="request">The request, which a retry must match.</param>
    /// <param name="choose">Produces the value, up to <see cref="MaxAnswer"/> bytes. An empty one is not stored. Concurrent callers may
    /// each run it.</param>
    /// <returns>A claim with the status Answered, Reused or Refused.</returns>
    /// <exception cref="FormatException">The key is empty or too long.</exception>
    public Task<EffectClaim> ChooseAsync(string scope, string name, ReadOnlyMemory<byte> request, Func<Task<byte[]>> choose) =>
        WithAttemptAsync(scope, name, request, attempt => FindOrChooseAsync(attempt, choose));

    /// <summary>Stores the reply of a completed operation.</summary>
    /// <returns>Whether the write was confirmed. If it was lost, retries get the status Begun.</returns>
    public async Task<bool> EndAsync(EffectClaim claim, ReadOnlyMemory<byte> answer)
    {
        var (id, begun) = claim.Claimed!.Value;
        var ended = begun with { Reply = (byte[])[Ended, .. answer.Span] };
        return (await ExecuteAsync(id, KeyRecordStateMachine.Replace(begun, ended))).Kind == OutcomeKind.Done;
    }

    /// <summary>Releases the key of an operation that had no effect.</summary>
    public async Task WithdrawAsync(EffectClaim claim)
    {
        if (claim.Claimed is ({ } id, { } begun))
            await ExecuteAsync(id, KeyRecordStateMachine.Withdraw(begun));
    }

    /// <summary>
    /// Stores a rejection after <see cref="ChooseAsync"/> has stored nothing, so that no copy of the request can succeed later.
    /// </summary>
    /// <returns>The claim with its <see cref="EffectClaim.Rejection"/>, unless another copy was first or the write failed.</returns>
    internal Task<EffectClaim> RejectAsync(string scope, string name, string reason)
    {
        var kept = reason.Length > MaxReasonLength ? reason[..MaxReasonLength] : reason;
        byte[] reply = [Rejected, .. Encoding.UTF8.GetBytes(kept)];
        return WithAttemptAsync(scope, name, request: default, attempt => WriteAsync(attempt, reply));
    }

    /// <summary>Reads the value that <see cref="ChooseAsync"/> stored. The answer is empty if there is none.</summary>
    internal Task<EffectClaim> RecallAsync(string scope, string name, ReadOnlyMemory<byte> request = default) =>
        WithAttemptAsync(scope, name, request, RecallAsync);

    /// <summary>True for every record of a completed quorum store or CRDT request, whose answers are kept as JSON.</summary>
    internal static bool HasJsonAnswer(in KeyRecord receipt) => receipt.Reply.Span is [Ended, (byte)'{', ..];

    private static EffectClaim Refused(string reason) => new(ClaimStanding.Refused) { Reason = reason };

    private static EffectClaim NotLookedUp(Attempt attempt, string? reason) =>
        Refused(IdempotencyStore.NotLookedUp(reason)) with { RefusedAs = attempt.OutcomeWithoutLookup };

    private static EffectClaim Of(in KeyRecord standing, Attempt attempt)
    {
        if (!attempt.IsRetryOf(standing))
            return new EffectClaim(ClaimStanding.Reused);

        var content = standing.Reply[1..];
        return standing.Reply.Span[0] switch
        {
            Ended => new EffectClaim(ClaimStanding.Answered) { Answer = content, IsReplay = true },
            Rejected => new EffectClaim(ClaimStanding.Answered) { Rejection = Encoding.UTF8.GetString(content.Span), IsReplay = true },
            _ => new EffectClaim(ClaimStanding.Begun),
        };
    }

    private async Task<EffectClaim> WithAttemptAsync(
        string scope, string name, ReadOnlyMemory<byte> request, Func<Attempt, Task<EffectClaim>> run)
    {
        if (await _keyStore.SpellingOfReceiptAsync(scope, name) is not { } spelling)
            return NotLookedUp(new Attempt(scope, name, request.Span), IdempotencyStore.NoMajority);
        return await run(new Attempt(scope, spelling, request.Span));
    }

    private async Task<EffectClaim> FindOrChooseAsync(Attempt attempt, Func<Task<byte[]>> choose)
    {
        if (await FindAsync(attempt) is { } known)
            return known;
        // Look again after an empty choice. A concurrent attempt may have caused it, for example by deleting the target.
        return await choose() is { Length: > 0 } choice ? await WriteAsync(attempt, [Ended, .. choice]) : await RecallAsync(attempt);
    }

    private async Task<EffectClaim> RecallAsync(Attempt attempt) => await FindAsync(attempt) ?? new EffectClaim(ClaimStanding.Answered);

    /// <summary>Looks up a key. Returns null if it is new and may be admitted.</summary>
    private async Task<EffectClaim?> FindAsync(Attempt attempt) => await _keyStore.FindAsync(attempt.Id) switch
    {
        ({ } standing, _) => Of(standing, attempt),
        (_, { Kind: not OutcomeKind.Done } outcome) => NotLookedUp(attempt, outcome.Reason),
        _ => await _keyStore.RefusalAsync(attempt.Request) is { } refusal ? Refused(refusal) : null,
    };

    private Task<EffectClaim> BeginAsync(Attempt attempt) => WriteAsync(attempt, [Begun, .. Guid.NewGuid().ToByteArray()]);

    private async Task<EffectClaim> WriteAsync(Attempt attempt, byte[] reply)
    {
        // At the key limit, look the key up first, because retries of existing keys must still be answered.
        if (_keyStore.NoRoomFor(attempt.Request) is not null && await FindAsync(attempt) is { } known)
            return known;
        var period = await _keyStore.PeriodAsync();
        if (period < 0)
            return NotLookedUp(attempt, IdempotencyStore.NoMajority);
        var claim = new KeyRecord(attempt.Request, attempt.Canonical, reply, period);
        var outcome = await ExecuteAsync(attempt.Id, KeyRecordStateMachine.Claim(claim));

        // Return a claim that may have been written, so that the caller can withdraw it. Otherwise a retry would see it as begun.
        if (outcome.Kind != OutcomeKind.Done)
            return NotLookedUp(attempt, outcome.Reason) with { Claimed = outcome.Kind == OutcomeKind.Unknown ? (attempt.Id, claim) : null };
        var standing = KeyRecord.Decode(outcome.Reply);
        if (!standing.Reply.Span.SequenceEqual(reply))
            return Of(standing, attempt);
        _keyStore.Count(attempt.Request);
        if (reply[0] != Begun)
            return Of(standing, attempt) with { IsReplay = false };
        var expired = await _keyStore.ExpiredAsync(attempt.Request);
        return (expired is null ? new EffectClaim(ClaimStanding.Mine) : Refused(expired)) with { Claimed = (attempt.Id, claim) };
    }

    private async Task<Outcome> ExecuteAsync(OpId id, byte[] command) => (await _registers.ExecuteAsync(
        KeyRecordStateMachine.KeyOf(id), command, new OperationOptions(ProposeHere: true))).Outcome;

    private sealed record Attempt(OpId Id, ulong Request, OutcomeKind OutcomeWithoutLookup)
    {
        public Attempt(string scope, string name, ReadOnlySpan<byte> request)
            : this(
                IdempotentOperations.Identity(scope, name),
                GeneratedKey.Fingerprint(name, request),
                GeneratedKey.OutcomeWithoutLookup(name))
        {
        }

        /// <summary>Hash of the canonical form, or 0. A claim stores it as <see cref="KeyRecord.Version"/>.</summary>
        public long Canonical { get; init; }

        public bool IsRetryOf(in KeyRecord receipt) =>
            Canonical != 0 && receipt.Version != 0 ? Canonical == receipt.Version : KeyedRequest.IsSame(receipt.Request, Request);
    }
}
