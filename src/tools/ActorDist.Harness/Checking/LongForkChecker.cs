using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Transactions;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Harness.Checking;

/// <summary>Jepsen's long-fork workload: each key is written once, and all reads of a group of keys must see the writes in one order.</summary>
internal static class LongForkChecker
{
    public const string Property = "long-fork";

    public static Judgement Judge(IReadOnlyList<Operation> operations)
    {
        var size = HistorySize.Of(operations);
        var reads = operations.Where(each => each.Outcome == OperationOutcome.Ok && each.Output.All(step => step.Function == MicroFunction.Read));
        var groups = reads.GroupBy(read => string.Join('\0', read.Output.Select(step => step.Key).Order(StringComparer.Ordinal)), StringComparer.Ordinal)
            .Select(group => group.OrderBy(read => Seen(read).Count()).ToArray()).ToArray();
        if (RepeatsKey(operations.SelectMany(each => each.Input).Where(step => step.Function != MicroFunction.Read))
            || RepeatsKey(groups.SelectMany(group => group[0].Output)))
        {
            return Judgement.Undecided(
                Property, UnknownReason.NotJudgeable,
                "Undecided: long-fork requires that each key is written once and read in one group. Use the model snapshot-isolation.", size);
        }

        var compared = 0;
        foreach (var (earlier, later) in groups.SelectMany(group => group.Zip(group.Skip(1))))
        {
            if (Seen(earlier).Except(Seen(later)).Any())
            {
                return Judgement.Violated(
                    Property, Property, $"Two reads each saw a write that the other missed: ({earlier.Output}) and ({later.Output}).",
                    [WitnessOperation.From(earlier, $"{earlier.Output}"), WitnessOperation.From(later, $"{later.Output}")], size);
            }

            compared += later.Output.Count > 1 && Seen(later).Any() ? 1 : 0;
        }

        return compared == 0
            ? Judgement.Undecided(Property, UnknownReason.NothingTested, "Undecided: no written group of keys was read twice.", size)
            : Judgement.Held(Property, $"No long fork in {compared} pairs of reads.", size);
    }

    private static IEnumerable<MicroOperation> Seen(Operation read) => read.Output.Where(step => step.Value is not null);

    private static bool RepeatsKey(IEnumerable<MicroOperation> steps) =>
        steps.CountBy(step => step.Key, StringComparer.Ordinal).Any(count => count.Value > 1);
}
