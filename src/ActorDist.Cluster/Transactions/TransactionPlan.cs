using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>Evaluates a transaction's conditions, and applies the chosen branch to a draft of the registers.</summary>
internal static class TransactionPlan
{
    /// <summary>The maximum total size of a transaction's writes, in bytes.</summary>
    public const int MaxBytes = 1024 * 1024;

    /// <summary>
    /// The maximum total size of the values in a reply: twice the largest value for each register. Steps can repeat a register, so this
    /// needs its own limit.
    /// </summary>
    public const int MaxAnswerBytes = 2 * TransactionRequest.MaxRegisters * RegisterState.MaxContentBytes;

    /// <summary>The error for a reply that exceeds the size limit.</summary>
    public static readonly string AnswerTooLarge = $"the returned values exceed the limit of {MaxAnswerBytes} bytes";

    /// <summary>Computes the reply, which is valid if the registers are unchanged at commit time.</summary>
    public static TransactionAnswer Execute(TransactionRequest request, TransactionDraft draft)
    {
        var succeeded = true;
        for (var i = 0; succeeded && i < request.Compare.Count; i++)
        {
            var condition = request.Compare[i];
            if (Comparisons.Holds(condition, draft[Key(condition.Key).Text]) is not { } holds)
                return Comparisons.NotANumber(condition);
            succeeded = holds;
        }

        var responses = new List<TransactionResponse>();
        var returnedBytes = 0;
        foreach (var operation in succeeded ? request.Success : request.Failure)
        {
            var key = Key(operation.Key).Text;
            var reply = draft.Apply(key, Command(operation));
            if (Refusal(operation, reply.Status) is { } refusal)
                return refusal;

            var after = draft[key];
            var value = ReturnsValue(operation) && after.Exists ? after.Content : default;
            responses.Add(new TransactionResponse(operation.Key, after.Exists, value));
            returnedBytes += value.Length;
            if (returnedBytes > MaxAnswerBytes)
                return TransactionAnswer.Failed($"{AnswerTooLarge}; nothing was done", TransactionRefusal.TooLarge);
        }

        // The versions are known only now, because a later step may write or delete the same register.
        var withVersions = responses.Select(response => response with { Version = draft.VersionAfter(Key(response.Key).Text) });
        return new TransactionAnswer(OutcomeKind.Done, succeeded, [.. withVersions]);
    }

    /// <summary>The register of a name.</summary>
    public static RegisterKey Key(string name) => new(RegisterStateMachine.KindName, name);

    /// <summary>Returns the failure for a rejected step, or null if the step succeeded.</summary>
    public static TransactionAnswer? Refusal(TransactionOperation operation, RegisterStatus status) => status switch
    {
        RegisterStatus.NotANumber => TransactionAnswer.Failed(
            $"register '{operation.Key}' does not hold a decimal 64-bit integer; nothing was done", TransactionRefusal.Step),
        RegisterStatus.Overflow => TransactionAnswer.Failed(
            $"register '{operation.Key}' would leave the range of 64-bit integers; nothing was done", TransactionRefusal.Step),
        RegisterStatus.TooLarge => TransactionAnswer.Failed(
            $"register '{operation.Key}' would have more than {RegisterState.MaxContentBytes} bytes; nothing was done",
            TransactionRefusal.TooLarge),
        _ => null,
    };

    /// <summary>The command of a step.</summary>
    public static byte[] Command(TransactionOperation operation) => operation.Kind switch
    {
        TransactionOperationKind.Get => RegisterCommand.Get(),
        TransactionOperationKind.Put => RegisterCommand.Put(operation.Value.Span),
        TransactionOperationKind.Increment => RegisterCommand.Increment(operation.Delta),
        TransactionOperationKind.Append => RegisterCommand.Append(operation.Value.Span),
        _ => RegisterCommand.Delete(),
    };

    private static bool ReturnsValue(TransactionOperation operation) =>
        operation.Kind is not (TransactionOperationKind.Put or TransactionOperationKind.Delete);
}
