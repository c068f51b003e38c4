using System.Globalization;
using System.Text;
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

    /// <summary>Bounds the size of a record. A name that was rejected this often accepts no more requests.</summary>
    private const int MaxRejections = 1000;

    private bool _isLookedUp;
    private IReadOnlyList<ulong> _rejected = [];

    public string Key { get; } = TransactionResultStateMachine.KeyOf(name).Text;

    public ulong Fingerprint { get; } = FingerprintOf(request);

    /// <summary>Whether the record forbids this request, although the name is free for one with other reads.</summary>
    public bool WasRejected => _rejected.Count >= MaxRejections || (_rejected.Count > 0 && _rejected.Contains(HashWithReads()));

    /// <summary>The reply to a request that was rejected, and whose reads are current again. It may be a late copy.</summary>
    public static TransactionAnswer NeedsNewName { get; } = TransactionAnswer.Failed(
        "this transaction was rejected under its name before, because a read had changed; nothing was done. Send it with a new name",
        TransactionRefusal.NameReused);

    /// <summary>Notes that a majority was asked for the record, so that a later failure is certain.</summary>
    public void NoteLookedUp() => _isLookedUp = true;

    /// <summary>Notes that another copy has committed since the lookup. Until its record is read, no failure is certain.</summary>
    public void NoteRecordFound() => _isLookedUp = false;

    /// <summary>Returns the reply implied by the stored idempotency record, or null if the key is new.</summary>
    public TransactionAnswer? FindEarlierAnswer(RegisterState record)
    {
        NoteLookedUp();
        _rejected = [];
        if (!record.Exists)
            return null;
        var result = TransactionResult.Decode(record.Content);
        var earlier = TransactionAnswerEncoding.DecodeAnswer(result.Answer);
        _rejected = earlier.RejectedRequests;
        if (_rejected.Count > 0)
            return null;

        // Stored fingerprints include Delta even for steps that ignore it. It is 0 from pbm and C#, and 1 from HTTP, so accept both.
        ulong[] accepted = [Fingerprint, FingerprintWith(unusedDelta: 0), FingerprintWith(unusedDelta: 1)];
        if (Array.Exists(accepted, each => KeyedRequest.IsSame(result.Request, each) || result.Request == FingerprintOfRejection(each)))
            return earlier;
        return TransactionAnswer.Failed(
            "the idempotency key was used for another transaction; nothing was done", TransactionRefusal.NameReused);
    }

    /// <summary>Returns the form in which the rejection of a changed read must be stored, or null if no copy can succeed anyway.</summary>
    /// <param name="changed">The rejection.</param>
    /// <param name="readsMayReturn">Whether all reads can become current again, as that of an absent register can.</param>
    public TransactionAnswer? ToStore(TransactionAnswer changed, bool readsMayReturn)
    {
        if (GeneratedKey.Is(name))
            return changed;

        // A request with a memo is a call within the process, which has no copies.
        if (!readsMayReturn || request.Memo is not null)
            return null;

        // The caller will use its name again with new reads, so the record forbids only this request.
        return changed with { RejectedRequests = [.. _rejected, HashWithReads()] };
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

    private ulong HashWithReads()
    {
        var reads = request.Reads.Select(read => string.Create(CultureInfo.InvariantCulture, $"\0{read.Key}\0{read.Version}"));
        var text = string.Concat(reads.Order(StringComparer.Ordinal));
        return FingerprintWith(unusedDelta: 0) ^ KeyedRequest.Of(Encoding.UTF8.GetBytes(text));
    }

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
