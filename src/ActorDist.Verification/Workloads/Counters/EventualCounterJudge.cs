using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.Counter;
using Operation = ActorDist.Verification.Histories.Operation<ActorDist.Verification.Models.Counter.CounterInput, long?>;

namespace ActorDist.Verification.Workloads.Counters;

/// <summary>
/// Checks an eventually consistent counter, as Maelstrom does. After all adds have ended, each process's last read must be the sum of all
/// acknowledged adds and some subset of the unknown ones. Earlier reads are ignored.
/// </summary>
internal sealed class EventualCounterJudge
{
    private const string Property = "eventual-counter";

    private static readonly CounterModel Words = new();

    /// <summary>Checks a history. Keys are ignored.</summary>
    /// <returns>Unknown if nobody read after the last add had ended.</returns>
    public Judgement Judge(IReadOnlyList<Operation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        var size = HistorySize.Of(operations);
        Operation[] adds = [.. operations.Where(each => each.Input.Amount is not null && each.Outcome != OperationOutcome.Failed)];
        var sums = new ReachableSums(adds.Where(add => add.Outcome == OperationOutcome.Ok).Aggregate(Int128.Zero, (sum, add) => sum + add.Input.Amount!.Value));
        foreach (var add in adds.Where(add => add.Outcome == OperationOutcome.Unknown))
            sums.Perhaps(add.Input.Amount!.Value);
        var reads = FinalReads.Of(operations, input => input.Amount is null);
        foreach (var (read, isLastAttempt) in reads.OrderByDescending(each => each.IsLastAttempt))
        {
            if (read.Output is not { } sum || sums.Contains(sum))
                continue;
            if (!isLastAttempt)
                return Judgement.Undecided(Property, UnknownReason.NotJudgeable, FinalReads.Unconfirmed(read.Process), size);
            return Judgement.Violated(
                Property,
                "impossible-sum",
                $"Process {read.Process} got an impossible reply: {Words.DescribeOperation(read)} (called at {read.Call}, returned at "
                + $"{read.Return}), but all {adds.Length} adds had finished, and their sum is {sums}.",
                [WitnessOperation.From(read, Words.DescribeOperation(read))],
                size);
        }

        return Array.TrueForAll(reads, each => each.Read.Output is null) || adds.Length == 0
            ? Judgement.Undecided(
                Property, UnknownReason.NothingTested, "Undecided: the counter was not read after the last add finished.", size)
            : Judgement.Held(Property, $"All {reads.Length} final reads match the sum of {adds.Length} adds: {sums}.", size);
    }
}
