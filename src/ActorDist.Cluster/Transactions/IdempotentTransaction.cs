using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// One call of a transaction with an idempotency key. Recognizes a retry, and builds the record that commits with the writes.
/// </summary>
internal sealed class IdempotentTransaction(TransactionRequest request, string name)
{
    /// <summary>The fingerprint input for all requests with a memo, so that they match by idempotency key alone.</summary>
    private static readonly byte[] AnyRequest = [0];

    private bool _isLookedUp;

    public string Key { get; } = TransactionResultStateMachine.KeyOf(name).Text;

    public ulong Fingerprint { get; } = FingerprintOf(request);

    /// <summary>
    /// A caller's own name is used again with new reads, so their rejection is not stored. A generated key's is: a register that was read
    /// as absent can become absent again, and a late copy would then commit.
    /// </summary>
    public bool ServesOneRequest { get; } = GeneratedKey.Is(name);

    /// <summary>Notes that a majority was asked for the record, so that a later failure is certain.</summary>
    public void NoteLookedUp() => _isLookedUp = true;

    /// <summary>Notes that another copy has committed since the lookup. Until its record is read, no failure is certain.</summary>
    public void NoteRecordFound() => _isLookedUp = false;

    /// <summary>Returns the reply implied by the stored idempotency record, or null if the key is new.</summary>
    public TransactionAnswer? FindEarlierAnswer(RegisterState record)
    {
        NoteLookedUp();
        if (!record.Exists)
            return null;
        var result = TransactionResult.Decode(record.Content);

        // Stored fingerprints include Delta even for steps that ignore it. It is 0 from pbm and C#, and 1 from HTTP, so accept both.
        ulong[] accepted = [Fingerprint, FingerprintWith(unusedDelta: 0), FingerprintWith(unusedDelta: 1)];
        if (Array.Exists(accepted, each => KeyedRequest.IsSame(result.Request, each) || result.Request == FingerprintOfRejection(each)))
            return TransactionAnswerEncoding.DecodeAnswer(result.Answer);
        return TransactionAnswer.Failed(
            "the idempotency key was used for another transaction; nothing was done", TransactionRefusal.NameReused);
    }

    public byte[] EncodeRecord(TransactionAnswer answer, long period)
    {
        var fingerprint = answer.Outcome == OutcomeKind.Done ? Fingerprint : FingerprintOfRejection(Fingerprint);
        return new TransactionResult(fingerprint, period, TransactionAnswerEncoding.Encode(answer)).Encode();
    }

    /// <summary>Adjusts a failure that came before the key was looked up, because an earlier attempt may have committed.</summary>
    public TransactionAnswer Conclude(TransactionAnswer answer)
    {
        if (_isLookedUp || answer.Outcome != OutcomeKind.Failed)
            return answer;
        return answer with { Outcome = GeneratedKey.OutcomeWithoutLookup(name), Error = IdempotencyStore.NotLookedUp(answer.Error) };
    }

    /// <summary>A rejection is stored with the lowest bit of its fingerprint flipped, unless its key is short-lived.</summary>
    private static ulong FingerprintOfRejection(ulong fingerprint) =>
        KeyedRequest.EpochOf(fingerprint) is null ? fingerprint ^ 1 : fingerprint;

    private static ulong FingerprintOf(TransactionRequest keyed) =>
        GeneratedKey.Fingerprint(keyed.Name!, keyed.Memo is null ? TransactionAnswerEncoding.Encode(keyed) : AnyRequest);

    private ulong FingerprintWith(long unusedDelta)
    {
        return FingerprintOf(request with
        {
            Success = [.. request.Success.Select(WithDelta)],
            Failure = [.. request.Failure.Select(WithDelta)],
        });

        TransactionOperation WithDelta(TransactionOperation step) =>
            step.Kind == TransactionOperationKind.Increment ? step : step with { Delta = unusedDelta };
    }
}
