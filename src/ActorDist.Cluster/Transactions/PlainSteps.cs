using System.Globalization;
using System.Text;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Runs a transaction's conditions and steps as separate register operations. Used for <see cref="Isolation.None"/>, and for a single
/// write, which is already atomic.
/// </summary>
internal sealed class PlainSteps(IConsensus consensus)
{
    private static readonly byte[] Get = RegisterCommand.Get();

    /// <summary>
    /// Whether the request is a single unconditional put, increment or delete, without an idempotency key, prior reads or a timestamp.
    /// </summary>
    public static bool IsSingleWrite(TransactionRequest request) =>
        request is { Compare.Count: 0, Name: null, Reads.Count: 0, Timestamp: null, Success: [var step] }
        && step.Kind is not (TransactionOperationKind.Get or TransactionOperationKind.Append);

    /// <summary>Runs the steps in order. Completed steps are not rolled back if a later one fails.</summary>
    /// <exception cref="FormatException">The request has an idempotency key, which requires an atomic transaction.</exception>
    public async Task<TransactionAnswer> ExecuteAsync(TransactionRequest request)
    {
        if (request.Name is not null)
            throw new FormatException("isolation none cannot be used with an idempotency key. Omit the key, or choose another level");
        var succeeded = true;
        foreach (var condition in request.Compare)
        {
            var (register, error) = await ReadAsync(condition.Key);
            if (error is not null)
                return TransactionAnswer.Failed($"{error}; nothing was done");
            if (!succeeded)
                continue;
            if (Comparisons.Holds(condition, register) is not { } holds)
                return Comparisons.NotANumber(condition);
            succeeded = holds;
        }

        var steps = succeeded ? request.Success : request.Failure;
        var responses = new List<TransactionResponse>();
        var returnedBytes = 0;
        foreach (var step in steps)
        {
            if (returnedBytes > TransactionPlan.MaxAnswerBytes)
                return Stopped(steps, responses.Count, OutcomeKind.Failed, TransactionPlan.AnswerTooLarge);

            var isRead = step.Kind == TransactionOperationKind.Get;
            var options = new OperationOptions(isRead ? ReadMode.Linearizable : null);
            var outcome = (await consensus.ExecuteAsync(TransactionPlan.Key(step.Key), TransactionPlan.Command(step), options)).Outcome;
            if (outcome.Kind != OutcomeKind.Done)
                return Stopped(steps, responses.Count, outcome.Kind, outcome.Reason);
            var reply = RegisterReply.Decode(outcome.Reply);
            if (TransactionPlan.Refusal(step, reply.Status) is { } refusal)
                return responses.Count == 0 ? refusal : Stopped(steps, responses.Count, OutcomeKind.Failed, refusal.Error);

            var exists = step.Kind != TransactionOperationKind.Delete && reply.Status == RegisterStatus.Ok;
            var value = step.Kind switch
            {
                TransactionOperationKind.Get => reply.Value,
                TransactionOperationKind.Increment => Encoding.UTF8.GetBytes(reply.Number.ToString(CultureInfo.InvariantCulture)),
                TransactionOperationKind.Append => (await ReadAsync(step.Key)).Register.Content,
                _ => default,
            };
            responses.Add(new TransactionResponse(step.Key, exists, value) { Version = exists ? outcome.Version ?? 0 : 0 });
            returnedBytes += value.Length;
        }

        return new TransactionAnswer(OutcomeKind.Done, succeeded, responses);
    }

    private async Task<(Snapshot Register, string? Error)> ReadAsync(string key)
    {
        var outcome = (await consensus.ExecuteAsync(TransactionPlan.Key(key), Get, new OperationOptions(ReadMode.Linearizable))).Outcome;
        if (outcome.Kind != OutcomeKind.Done)
            return (default, outcome.Reason ?? $"register '{key}' could not be read");
        var reply = RegisterReply.Decode(outcome.Reply);
        return (new Snapshot(outcome.Version ?? 0, reply.Status == RegisterStatus.Ok, reply.Value), null);
    }

    /// <summary>Reports "failed" only if the first step definitely had no effect. A partial execution is reported as unknown.</summary>
    private static TransactionAnswer Stopped(IReadOnlyList<TransactionOperation> steps, int done, OutcomeKind outcome, string? reason)
    {
        if (done == 0)
            return new TransactionAnswer(outcome, false, [], reason ?? "nothing was done");

        var effect = outcome == OutcomeKind.Failed ? "was not changed" : "may have been changed";
        var error = $"of {steps.Count} steps {done} were done, and then '{steps[done].Key}' {effect}: {reason}";
        return new TransactionAnswer(OutcomeKind.Unknown, false, [], error);
    }
}
