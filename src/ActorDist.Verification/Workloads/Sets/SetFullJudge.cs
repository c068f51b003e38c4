using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.ValueSet;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Models.ValueSet.SetInput,
    ActorDist.Verification.Models.ValueSequence>;

namespace ActorDist.Verification.Workloads.Sets;

/// <summary>
/// Jepsen's set-full check for a grow-only set. If a read misses an element already known to be present, the element is stale if a later
/// read has it, and lost otherwise. In an eventually consistent set, it is also lost if any process misses it in its final read, because
/// each replica must converge. A read that contains an element twice is a violation.
/// </summary>
/// <param name="mustBeImmediate">Whether a stale element is a violation too, as in a linearizable set, or only a lost one.</param>
public sealed class SetFullJudge(bool mustBeImmediate)
{
    private const string Property = "set-full";

    private static readonly SetModel Words = new();

    /// <summary>Checks a history of adds and reads.</summary>
    /// <param name="operations">In any order.</param>
    /// <returns>Unknown if there is a remove, or an acknowledged add after which no read began.</returns>
    public SetFullResult Judge(IReadOnlyList<Operation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        var size = HistorySize.Of(operations);
        if (operations.Any(each => each.Input.Function == SetFunction.Remove))
        {
            return new SetFullResult(Judgement.Undecided(
                Property, UnknownReason.NotJudgeable,
                    "Undecided: this checker supports only grow-only sets, and the history contains a remove.", size));
        }

        var reads = operations
            .Where(each => each is { Input.Function: SetFunction.Read, Outcome: OperationOutcome.Ok })
            .OrderBy(each => each.Call).ToArray();
        var contents = Array.ConvertAll(reads, read => read.Output.ToHashSet());
        var adds = operations.Where(each => each.Input.Function == SetFunction.Add).ToLookup(each => each.Input.Value);
        if ((FindUnexpected(reads, adds, size) ?? FindDuplicate(reads, contents, size)) is { } impossible)
            return new SetFullResult(impossible);
        var result = new SetFullResult(Judgement.Held(Property, "", size));
        Judgement? worst = null;
        Judgement? diverged = null;
        Judgement? unconfirmed = null;
        var finalReads = (mustBeImmediate ? [] : FinalReads.Of(operations, input => input.Function == SetFunction.Read))
            .ToLookup(each => (each.Read.Process, each.Read.Call), each => each.IsLastAttempt);
        var delays = new List<long>();
        foreach (var element in adds)
        {
            var known = Known(element, reads, contents);
            if (known is null)
            {
                result = result with { NeverRead = result.NeverRead + (element.Any(add => add.Outcome == OperationOutcome.Ok) ? 1 : 0) };
                continue;
            }

            var misses = Indexes(reads, read => reads[read].Call > known.Value && !contents[read].Contains(element.Key));
            var lastSeen = Indexes(reads, read => contents[read].Contains(element.Key)).Select(read => reads[read].Call)
                .DefaultIfEmpty(long.MinValue).Max();
            var isTested = reads.Length > 0 && reads[^1].Call > known.Value;
            if (misses.Count == 0)
            {
                if (isTested)
                {
                    delays.Add(0);
                    result = result with { Stable = result.Stable + 1 };
                }
                else if (element.Any(add => add.Outcome == OperationOutcome.Ok))
                {
                    result = result with { NeverRead = result.NeverRead + 1 };
                }

                continue;
            }

            var lastMiss = reads[misses[^1]];
            var isLost = lastMiss.Call > lastSeen;
            var finalMisses = misses.Select(read => reads[read]).Where(read => finalReads.Contains((read.Process, read.Call))).ToArray();
            if (!isLost && Array.FindAll(finalMisses, read => finalReads[(read.Process, read.Call)].First()) is [var final, ..])
            {
                diverged ??= Missing(element, final, isLost: true, known.Value, size, " by this process");
                result = result with { Lost = result.Lost + 1 };
                continue;
            }

            if (finalMisses is [var stale, ..])
                unconfirmed ??= Judgement.Undecided(Property, UnknownReason.NotJudgeable, FinalReads.Unconfirmed(stale.Process), size);
            if (!isLost)
                delays.Add(lastMiss.Call - known.Value);
            result = isLost
                ? result with { Lost = result.Lost + 1 }
                : result with { Stale = result.Stale + 1, WorstDelay = Math.Max(result.WorstDelay, lastMiss.Call - known.Value) };
            if (isLost || (mustBeImmediate && worst is null))
                worst = worst is { Anomaly: "lost" } ? worst : Missing(element, lastMiss, isLost, known.Value, size);
        }

        var judgement = worst ?? diverged ?? unconfirmed ?? Conclude(result, size);
        return result with { Judgement = judgement, Delays = [.. delays.Order()] };
    }

    private static Judgement Conclude(SetFullResult result, HistorySize size)
    {
        var tested = result.Stable + result.Stale;
        if (result.NeverRead > 0)
        {
            var sentence = $"Undecided: no read started after {result.NeverRead} of the acknowledged adds. End the history with a read.";
            return Judgement.Undecided(Property, UnknownReason.NothingTested, sentence, size);
        }

        if (tested == 0)
        {
            return Judgement.Undecided(
                Property, UnknownReason.NothingTested, "Undecided: no read started after an element was known to be in the set.", size);
        }

        return Judgement.Held(
            Property,
            $"All {tested} elements that could be checked are in the final set. Stale reads temporarily missed {result.Stale} of them.",
            size);
    }

    private static Judgement? FindDuplicate(Operation[] reads, HashSet<long>[] contents, HistorySize size)
    {
        if (Indexes(reads, index => reads[index].Output.Count > contents[index].Count) is not [var first, ..])
            return null;

        var read = reads[first];
        var (value, count) = read.Output.CountBy(each => each).First(each => each.Value > 1);
        return Judgement.Violated(
            Property,
            "duplicate",
            $"Process {read.Process} got an impossible reply: its read (called at {read.Call}, returned at {read.Return}) contains "
            + $"{value} {count} times.",
            [WitnessOperation.From(read, Words.DescribeOperation(read))],
            size);
    }

    /// <summary>When an element was first known to be present: the earliest return of its add or of a read that contains it.</summary>
    private static long? Known(IGrouping<long, Operation> element, Operation[] reads, HashSet<long>[] contents)
    {
        var acknowledged = element.Where(add => add.Outcome == OperationOutcome.Ok).Select(add => add.Return);
        var seen = Indexes(reads, read => contents[read].Contains(element.Key)).Select(read => reads[read].Return);
        var known = acknowledged.Concat(seen).DefaultIfEmpty(long.MaxValue).Min();
        return known == long.MaxValue ? null : known;
    }

    private static List<int> Indexes(Operation[] reads, Predicate<int> fits)
    {
        var found = new List<int>();
        for (var read = 0; read < reads.Length; read++)
        {
            if (fits(read))
                found.Add(read);
        }

        return found;
    }

    private static Judgement? FindUnexpected(Operation[] reads, ILookup<long, Operation> adds, HistorySize size)
    {
        foreach (var read in reads)
        {
            foreach (var value in read.Output)
            {
                var add = adds[value].Where(each => each.Outcome != OperationOutcome.Failed && each.Call <= read.Return).ToArray();
                if (add.Length > 0)
                    continue;
                return Judgement.Violated(
                    Property,
                    "unexpected",
                    $"Process {read.Process} got an impossible reply: its read (called at {read.Call}, returned at {read.Return}) contains "
                    + $"{value}, which was never added.",
                    [WitnessOperation.From(read, Words.DescribeOperation(read))],
                    size);
            }
        }

        return null;
    }

    private static Judgement Missing(IGrouping<long, Operation> element, Operation miss, bool isLost, long known, HistorySize size, string by = "")
    {
        var add = element.First(each => each.Outcome != OperationOutcome.Failed);
        return Judgement.Violated(
            Property,
            isLost ? "lost" : "stale",
            $"Process {miss.Process} got an impossible reply: its read (called at {miss.Call}, returned at {miss.Return}) misses "
            + $"{element.Key}, which was known to be there at {known}{(isLost ? $", and no later read{by} has it" : "")}.",
            [WitnessOperation.From(add, Words.DescribeOperation(add)), WitnessOperation.From(miss, Words.DescribeOperation(miss))],
            size);
    }
}

/// <summary>The result of a set-full check.</summary>
/// <param name="Judgement">The verdict.</param>
/// <param name="Stable">Elements that no read missed once they were known to be present.</param>
/// <param name="Stale">Elements that a read missed and a later one returned.</param>
/// <param name="Lost">Elements that were present and then disappeared.</param>
/// <param name="NeverRead">Acknowledged elements that no read could have tested.</param>
/// <param name="WorstDelay">The longest time from an element being known to the start of a read that missed it.</param>
public sealed record SetFullResult(
    Judgement Judgement, int Stable = 0, int Stale = 0, int Lost = 0, int NeverRead = 0, long WorstDelay = 0)
{
    /// <summary>How long reads still missed each surviving element after it was known to be present, in ascending order.</summary>
    public IReadOnlyList<long> Delays { get; init; } = [];
}
