using System.Globalization;
using ActorDist.Client;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.VersionedRegister;
using ActorDist.Verification.Transactions;

namespace ActorDist.NodeVerification.Workloads.Transactions;

/// <summary>Registers as lists of numbers, to which transactions append and which they read.</summary>
internal sealed class ListTransactions(WorkloadPlace place) : TransactionClients(place)
{
    private const char End = ' ';

    protected override MicroOperation Write(string key, long value) => MicroOperation.Append(key, value);

    protected override Step Ask(in MicroOperation write) => Step.Append(write.Key, Text(write));

    protected override RegisterCommand AskPlain(in MicroOperation write) => RegisterCommand.Append(Text(write));

    protected override MicroOperation Told(in MicroOperation step, StepAnswer found, bool isWrittenLater) =>
        step.Function != MicroFunction.Read
            ? step
            : MicroOperation.Read(step.Key, ValueSequence.Of([.. (found.Value?.Text ?? "").Split(End, StringSplitOptions.RemoveEmptyEntries)
                .Select(number => long.Parse(number, CultureInfo.InvariantCulture))]));

    private static string Text(in MicroOperation write) => string.Create(CultureInfo.InvariantCulture, $"{write.Value}{End}");
}
