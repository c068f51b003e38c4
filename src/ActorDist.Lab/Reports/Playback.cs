using ActorDist.Lab.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Lab.Reports;

/// <summary>The input of the timeline player.</summary>
internal sealed record Playback(IReadOnlyList<string> Nodes, IReadOnlyList<Mark> Marks, IReadOnlyList<RunEvent> Events, IReadOnlyList<RunFault> Faults)
{
    /// <summary>A longer history is thinned evenly, so that its report stays small.</summary>
    public const int MaxOperations = 1500;

    private const int MaxText = 80;

    /// <summary>The shortest counterexample of each store.</summary>
    public IReadOnlyList<Counterexample> Violations { get; init; } = [];

    /// <summary>A finished run. If it recorded no marks, they are derived from its histories, messages and counts.</summary>
    public static Playback Of(RunRecord run, IReadOnlyList<JudgedHistory> histories)
    {
        var drawn = run.Marks.Where(mark => mark.Kind == MarkKind.Operation).Select(mark => mark.Subject).ToHashSet(StringComparer.Ordinal);
        List<Mark> marks =
        [
            .. run.Marks,
            .. histories.Where(history => !drawn.Contains(history.Store)).SelectMany(Operations),
            .. run.Messages.Select(each => new Mark(each.Sent / 1e9, MarkKind.Message, each.Source, each.Destination, each.Type, Until: each.Received / 1e9)),
        ];
        if (!marks.Exists(mark => mark.Kind is MarkKind.Point or MarkKind.Bar or MarkKind.Reply or MarkKind.Operation))
        {
            var end = run.Events.Select(each => each.Seconds).LastOrDefault();
            marks.AddRange(run.Counts.Select(count => new Mark(end, MarkKind.Bar, "Totals of the run", count.Key, Value: count.Value)));
        }

        return new Playback(run.Nodes, marks, run.Events, run.Faults) { Violations = [.. histories.SelectMany(ShortestViolation)] };
    }

    private static IEnumerable<Mark> Operations(JudgedHistory history)
    {
        var operations = DrawnOperation.Of(history.Events);
        var stride = (operations.Count + MaxOperations - 1) / MaxOperations;
        var title = stride > 1 ? $"{history.Store} (1 in {stride} drawn)" : history.Store;
        return operations.Where((_, index) => index % stride == 0).Select(each =>
        {
            var text = $"{each.Invocation.Function} {each.Invocation.Key} {(each.Completion ?? each.Invocation).Value?.ToJsonString()}";
            return new Mark(
                each.From, MarkKind.Operation, title, $"c{each.Invocation.Process % Math.Max(1, history.Clients)}",
                string.Concat(text.EnumerateRunes().Take(MaxText)),
                each.End switch { EventType.Ok => "ok", EventType.Fail => "failed", _ => "unknown" }, Until: each.To);
        });
    }

    /// <summary>The shortest counterexample, if any. A lone read is the last choice, because it does not show the write that it missed.</summary>
    public static IEnumerable<Counterexample> ShortestViolation(JudgedHistory history) => history.Verdicts
        .Where(each => each.Value is { Verdict: Verdict.Violated, Witness.Count: > 0 })
        .OrderBy(each => each.Value.Witness.Count == 1)
        .ThenBy(each => each.Value.Witness.Count)
        .Take(1)
        .Select(each => new Counterexample(history.Store, each.Key, ReportPage.InSeconds(each.Value.Sentence), [
            .. each.Value.Witness.Select(operation => new Mark(
                operation.Call / 1e9, MarkKind.Operation, history.Store, $"process {operation.Process}", operation.Text, Until: operation.Return / 1e9)),
        ]));
}

/// <summary>Operations that together violate a consistency model.</summary>
internal sealed record Counterexample(string Store, string Model, string Sentence, IReadOnlyList<Mark> Operations);
