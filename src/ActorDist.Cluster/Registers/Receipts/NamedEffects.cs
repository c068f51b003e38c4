using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Receipts;

namespace ActorDist.Cluster.Registers.Receipts;

/// <summary>
/// The rule for names (<see cref="NamedOperations"/>) for what no register decides: a claim on the name is made by consensus before it is begun,
/// and what it was answered is kept after it. Who dies in between leaves a claim whose end nobody knows, and it is not begun again: at most once.
/// </summary>
public sealed class NamedEffects
{
    /// <summary>Longest answer that is kept, in bytes.</summary>
    public const int MaxAnswer = RegisterState.MaxReplyBytes - 1;

    private const byte Begun = 0;
    private const byte Ended = 1;
    private readonly ConsensusClient _registers;
    private readonly ReceiptBook _book;

    internal NamedEffects(ConsensusClient registers, ReceiptBook book) => (_registers, _book) = (registers, book);

    /// <summary>Claims a name.</summary>
    /// <param name="scope">What the name is one of, such as the object that is changed.</param>
    /// <param name="name">The name.</param>
    /// <param name="request">What is asked for.</param>
    /// <exception cref="FormatException">The name is empty or too long.</exception>
    public Task<EffectClaim> ClaimAsync(string scope, string name, ReadOnlyMemory<byte> request) =>
        WriteAsync(NamedOperations.Identity(scope, name), KeyedRequest.Of(request.Span), [Begun, .. Guid.NewGuid().ToByteArray()]);

    /// <summary>Has a choice made once under a name: the first one stands, and is the <see cref="EffectClaim.Answer"/> of all who come with that name.</summary>
    /// <param name="scope">What the name is one of.</param>
    /// <param name="name">The name.</param>
    /// <param name="request">What is asked for.</param>
    /// <param name="choose">Chooses, up to <see cref="MaxAnswer"/> bytes; an empty choice is not kept. Several who come at once may each be asked.</param>
    /// <returns>Answered, reused or refused.</returns>
    /// <exception cref="FormatException">The name is empty or too long.</exception>
    public async Task<EffectClaim> ChooseAsync(string scope, string name, ReadOnlyMemory<byte> request, Func<Task<byte[]>> choose)
    {
        var (id, hash) = (NamedOperations.Identity(scope, name), KeyedRequest.Of(request.Span));
        if (await FindAsync(id, hash) is { } known)
            return known;
        return await choose() is { Length: > 0 } choice ? await WriteAsync(id, hash, [Ended, .. choice]) : new EffectClaim(ClaimStanding.Answered);
    }

    /// <summary>Keeps what was answered.</summary>
    /// <returns>Whether it is kept; else the next try is told that it was begun.</returns>
    public async Task<bool> EndAsync(EffectClaim claim, ReadOnlyMemory<byte> answer)
    {
        var (id, begun) = claim.Claimed!.Value;
        var ended = begun with { Reply = (byte[])[Ended, .. answer.Span] };
        return (await ExecuteAsync(id, ReceiptStateMachine.Replace(begun, ended))).Kind == OutcomeKind.Done;
    }

    /// <summary>Gives the name free again: nothing was done under it.</summary>
    public async Task WithdrawAsync(EffectClaim claim)
    {
        if (claim.Claimed is ({ } id, { } begun))
            await ExecuteAsync(id, ReceiptStateMachine.Withdraw(begun));
    }

    private static EffectClaim Refused(string reason) => new(ClaimStanding.Refused) { Reason = reason };

    private static EffectClaim Of(in Receipt standing, ulong request) =>
        !KeyedRequest.IsSame(standing.Request, request) ? new EffectClaim(ClaimStanding.Reused)
        : standing.Reply.Span[0] == Ended ? new EffectClaim(ClaimStanding.Answered) { Answer = standing.Reply[1..] }
        : new EffectClaim(ClaimStanding.Begun);

    /// <summary>How a name stands; null where it is new and there is room for it.</summary>
    private async Task<EffectClaim?> FindAsync(OpId id, ulong request) => await _book.FindAsync(id) switch
    {
        ({ } standing, _) => Of(standing, request),
        (_, { Kind: not OutcomeKind.Done } outcome) => Refused($"whether it was done before is not known: {outcome.Reason}"),
        _ => _book.Refusal is { } full ? Refused(full) : null,
    };

    private async Task<EffectClaim> WriteAsync(OpId id, ulong request, byte[] reply)
    {
        // Only a new name needs room.
        if (_book.Refusal is not null && await FindAsync(id, request) is { } known)
            return known;
        var period = await _book.PeriodAsync();
        if (period < 0)
            return Refused("no majority of the replicas answers, and a name needs one; nothing was done");
        var claim = new Receipt(request, 0, reply, period);
        var outcome = await ExecuteAsync(id, ReceiptStateMachine.Claim(claim));

        // A claim that stands unseen would have the next try told that it was begun.
        if (outcome.Kind != OutcomeKind.Done)
            return Refused(outcome.Reason ?? "the name could not be claimed") with { Claimed = (id, claim) };
        var standing = Receipt.Decode(outcome.Reply);
        if (!standing.Reply.Span.SequenceEqual(reply))
            return Of(standing, request);
        _book.Wrote(1);
        return reply[0] == Begun ? new EffectClaim(ClaimStanding.Mine) { Claimed = (id, claim) } : Of(standing, request);
    }

    private async Task<Outcome> ExecuteAsync(OpId id, byte[] command) => (await _registers.ExecuteAsync(
        ReceiptStateMachine.KeyOf(id), command, new OperationOptions(ProposeHere: true))).Outcome;
}
