using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using Operation = ActorDist.Verification.Histories.Operation<string, string>;

namespace ActorDist.Verification.Workloads.Replies;

/// <summary>Checks that all replies are distinct.</summary>
public sealed class UniqueIdJudge
{
    private const string Property = "unique-ids";

    /// <summary>Checks a history.</summary>
    public Judgement Judge(IReadOnlyList<Operation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        var size = HistorySize.Of(operations);
        var given = new Dictionary<string, Operation>(StringComparer.Ordinal);
        foreach (var each in operations.Where(each => each.Outcome == OperationOutcome.Ok).OrderBy(each => each.Return))
        {
            if (given.TryAdd(each.Output, each))
                continue;
            var first = given[each.Output];
            return Judgement.Violated(
                Property,
                "duplicate",
                $"Process {each.Process} got an impossible reply: {each.Output} (returned at {each.Return}), which process {first.Process} "
                + $"had already received (returned at {first.Return}).",
                [WitnessOperation.From(first, $"returned {first.Output}"), WitnessOperation.From(each, $"returned {each.Output}")],
                size);
        }

        return given.Count < 2
            ? Judgement.Undecided(
                Property, UnknownReason.NothingTested, "Undecided: checking uniqueness requires at least two replies.", size)
            : Judgement.Held(Property, $"All {given.Count} replies are unique.", size);
    }
}
