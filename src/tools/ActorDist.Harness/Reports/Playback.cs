using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Reports;

/// <summary>The input of the timeline player.</summary>
internal sealed record Playback(IReadOnlyList<string> Nodes, IReadOnlyList<Mark> Marks, IReadOnlyList<RunEvent> Events, IReadOnlyList<RunFault> Faults)
{
    /// <summary>A longer history is thinned evenly, so that its report stays small.</summary>
    public const int MaxOperations = 1500;

    private const int MaxText = 80;

    /// <summary>The shortest counterexample of each store.</summary>
    public IReadOnlyList<Counterexample> Violations { get; init; } = [];

    /// <summary>A finished run. If it recorded no marks, they are derived from its histories, messages and counts.</summary>
    public static Playback Of(RunRecord run, IReadOnlyList<CheckedHistory> histories)
    {
        var drawn = run.Marks.Where(mark => mark.Kind == MarkKind.Operation).Select(mark => mark.Subject).ToHashSet(StringComparer.Ordinal);
        List<Mark> marks =
        [
            .. run.Marks,
            .. histories.Where(history => !drawn.Contains(history.Store)).SelectMany(Operations),
            .. run.Messages.Select(each => new Mark(each.Sent / 1e9, MarkKind.Message, each.Source, each.Destination, each.Type, Until: each.Received / 1e9)),
        ];
        if (run.Messages is [var first, ..])
        {
            marks.Add(new Mark(first.Sent / 1e9, MarkKind.Sequence, $"{run.Messages.Count} messages")
            {
                Rows =
                [
                    .. run.Messages.Select(each => new SequenceRow(
                        each.Source, $"{each.Type} {each.InReplyTo ?? each.Number}", each.Sent, each.Destination, each.Received, each.Received is null ? "lost" : null)),
                ],
            });
        }

        if (!marks.Exists(mark => mark.Kind is MarkKind.Point or MarkKind.Bar or MarkKind.Reply or MarkKind.Operation))
        {
            var end = run.Events.Select(each => each.Seconds).LastOrDefault();
            marks.AddRange(run.Counts.Select(count => new Mark(end, MarkKind.Bar, "Totals of the run", count.Key, Value: count.Value)));
        }

        return new Playback(run.Nodes, marks, run.Events, run.Faults) { Violations = [.. histories.SelectMany(history => ShortestViolation(history, run.Marks))] };
    }

    private static IEnumerable<Mark> Operations(CheckedHistory history)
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
    public static IEnumerable<Counterexample> ShortestViolation(CheckedHistory history, IReadOnlyList<Mark> marks) => history.Verdicts
        .Where(each => each.Value is { Verdict: Verdict.Violated, Witness.Count: > 0 })
        .OrderBy(each => each.Value.Witness.Count == 1)
        .ThenBy(each => each.Value.Witness.Count)
        .Take(1)
        .Select(each => WithNodeNames(history.Store, each.Key, each.Value, marks));

    /// <summary>Labels a counterexample with node names from the timeline, because a checker knows only process numbers.</summary>
    private static Counterexample WithNodeNames(string store, string model, Verification.Judgements.Judgement judgement, IReadOnlyList<Mark> marks)
    {
        var (sentence, operations) = (ReportPage.InSeconds(judgement.Sentence), new List<Mark>());
        foreach (var each in judgement.Witness)
        {
            var node = marks.FirstOrDefault(mark => (mark.Kind, mark.Subject, mark.At) == (MarkKind.Operation, store, each.Call / 1e9))?.Target;
            var client = node is null ? $"process {each.Process}" : $"a client of {node}";
            operations.Add(new Mark(each.Call / 1e9, MarkKind.Operation, store, client, each.Text, Until: each.Return / 1e9));
        }

        // A client that moved between nodes keeps its number.
        foreach (var process in judgement.Witness.Zip(operations).GroupBy(pair => pair.First.Process, pair => pair.Second.Target))
        {
            if (process.Distinct(StringComparer.Ordinal).ToArray() is [{ } client])
                sentence = sentence.Replace($"Process {process.Key} ", $"{char.ToUpperInvariant(client[0])}{client[1..]} ", StringComparison.Ordinal);
        }

        return new Counterexample(store, model, sentence, operations);
    }
}

/// <summary>Operations that together violate a consistency model.</summary>
internal sealed record Counterexample(string Store, string Model, string Sentence, IReadOnlyList<Mark> Operations);
