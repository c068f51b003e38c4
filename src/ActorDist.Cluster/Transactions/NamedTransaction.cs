using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>One call of a named transaction: recognises a retry, and builds the record that commits together with the writes.</summary>
internal sealed class NamedTransaction(TransactionRequest request, string name)
{
    /// <summary>What all requests with a memo ask for, so that only their names tell them apart.</summary>
    private static readonly byte[] ToldByName = [0];

    private bool _isLookedUp;

    public string Key { get; } = TransactionResultStateMachine.KeyOf(name).Text;

    public ulong Fingerprint { get; } = FingerprintOf(request);

    /// <summary>The answer that follows from the name's register, or null if the name is new.</summary>
    public TransactionAnswer? Recall(RegisterState record)
    {
        _isLookedUp = true;
        if (!record.Exists)
            return null;
        var result = TransactionResult.Decode(record.Content);

        // Stored fingerprints include the delta of steps that have no use for it: 0 from pbm and C#, 1 from HTTP.
        ulong[] spellings = [Fingerprint, FingerprintWith(unusedDelta: 0), FingerprintWith(unusedDelta: 1)];
        return Array.Exists(spellings, each => KeyedRequest.IsSame(result.Request, each) || result.Request == OfRejected(each))
            ? TransactionAnswerEncoding.DecodeAnswer(result.Answer)
            : TransactionAnswer.Failed(
                "the idempotency key was used for another transaction; nothing was done", TransactionRefusal.NameReused);
    }

    public byte[] Record(TransactionAnswer answer, long period) => new TransactionResult(
        answer.Outcome == OutcomeKind.Done ? Fingerprint : OfRejected(Fingerprint), period, TransactionAnswerEncoding.Encode(answer)).Encode();

    /// <summary>A failure says nothing about earlier attempts unless the name was looked up.</summary>
    public TransactionAnswer Conclude(TransactionAnswer answer) => _isLookedUp || answer.Outcome != OutcomeKind.Failed
        ? answer
        : answer with { Outcome = GeneratedKey.OutcomeWithoutLookup(name), Error = ReceiptBook.NotLookedUp(answer.Error) };

    /// <summary>An older node would replay a rejection as a success. With a different fingerprint it answers that nothing was done.</summary>
    private static ulong OfRejected(ulong fingerprint) => KeyedRequest.EpochOf(fingerprint) is null ? fingerprint ^ 1 : fingerprint;

    private static ulong FingerprintOf(TransactionRequest named) =>
        GeneratedKey.Fingerprint(named.Name!, named.Memo is null ? TransactionAnswerEncoding.Encode(named) : ToldByName);

    private ulong FingerprintWith(long unusedDelta)
    {
        return FingerprintOf(request with { Success = [.. request.Success.Select(Spell)], Failure = [.. request.Failure.Select(Spell)] });

        TransactionOperation Spell(TransactionOperation step) =>
            step.Kind == TransactionOperationKind.Increment ? step : step with { Delta = unusedDelta };
    }
}
