using System.Globalization;
using ActorDist.Client;
using ActorDist.Verification.Models.VersionedRegister;
using ActorDist.Verification.Transactions;

namespace ActorDist.NodeVerification.Workloads.Transactions;

/// <summary>Read-write transactions on integer registers. The versions in the replies give the write order.</summary>
internal sealed class RegisterTransactions(WorkloadPlace place) : TransactionClients(place)
{
    protected override MicroOperation Write(string key, long value) => MicroOperation.Write(key, value);

    protected override Step Ask(in MicroOperation write) => Step.Put(write.Key, Text(write));

    protected override RegisterCommand AskPlain(in MicroOperation write) => RegisterCommand.Put(Text(write));

    /// <summary>A transaction raises a register's version once, however often it writes it.</summary>
    protected override MicroOperation Told(in MicroOperation step, StepAnswer found, bool isWrittenLater) =>
        step.Function != MicroFunction.Read
            ? MicroOperation.Write(step.Key, step.Value!.Value, found.Version)
            : MicroOperation.Read(
                step.Key, found.Value is { } value ? long.Parse(value.Text, CultureInfo.InvariantCulture) : null,
                isWrittenLater ? Math.Max(0, found.Version - 1) : found.Version);

    private static string Text(in MicroOperation write) => write.Value!.Value.ToString(CultureInfo.InvariantCulture);
}
