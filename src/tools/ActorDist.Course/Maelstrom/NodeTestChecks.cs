using ActorDist.Course.Maelstrom.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.Course.Maelstrom.Workloads;
using ActorDist.Harness.Checking;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.CasRegister;
using ActorDist.Verification.Verdicts;

namespace ActorDist.Course.Maelstrom;

/// <summary>Checks a finished node test: the workload's checkers, then the requirements that apply to every node.</summary>
/// <param name="options">The test's options.</param>
/// <param name="workload">The workload that ran.</param>
/// <param name="history">The clients' operations and the faults.</param>
/// <param name="healedAt">The end of the main phase, on the history's clock.</param>
/// <param name="wasDown">Whether a node was killed or paused at any time between two instants.</param>
internal sealed class NodeTestChecks(
    NodeTestOptions options, Workload workload, IReadOnlyList<HistoryEvent> history, long healedAt, Func<string, long, long, bool> wasDown)
{
    private static readonly TimeSpan CheckerTimeout = TimeSpan.FromSeconds(60);

    private IEnumerable<HistoryEvent> Events => history.Where(each => each.Process != HistoryEvent.Nemesis);

    private HistorySize Size => new(Events.Count(each => each.Type == EventType.Invoke), Events.Count(each => each.Type == EventType.Info));

    /// <summary>One judgement for each property.</summary>
    public Dictionary<string, Judgement> Run(Complaint? complaint, RunCoverage coverage, bool isCancelled)
    {
        using var timeout = new CancellationTokenSource(CheckerTimeout);
        var reading = new HistoryReading(Initial: null, FailedCas.ByError, NilRead.Observation);

        // Skip the checkers if the final reads were cancelled. Without them, a node that was merely behind would seem to have lost data.
        var judges = isCancelled && workload.IsEventuallyConsistent ? [] : workload.Judges;
        var judged = judges.ToDictionary(
            judge => judge, judge => HistoryCheckers.Run(judge, history, reading, timeout.Token), StringComparer.Ordinal);
        if (workload.FinalViolation is { } missing && !IsViolated())
            Add(Violated(NodeTestResult.FinalReads, "unseen", missing));
        if (complaint is not null)
            Add(Violated(complaint.Property, complaint.Property, complaint.Sentence));
        else
            Add(workload.Functions.Select(NeverDone).OfType<Judgement>().MaxBy(each => each.Verdict) ?? Unanswered());
        Add(Availability());
        if (coverage.Gaps.Count > 0 && !IsViolated())
            Add(coverage.Apply(judged.Values.Reverse()) with { Property = RunCoverage.Property });
        return judged;

        bool IsViolated() => judged.Values.Any(each => each.Verdict == Verdict.Violated);

        void Add(Judgement? judgement)
        {
            if (judgement is not null)
                judged.Add(judgement.Property, judgement);
        }
    }

    private Judgement? Availability()
    {
        // Maelstrom has final reads only for eventually consistent workloads. Leave out our others so that the fractions compare.
        HistoryEvent[] counted = [.. Events.Where(each => workload.IsEventuallyConsistent || each.Time <= healedAt)];
        var (asked, done) = (counted.Count(each => each.Type == EventType.Invoke), counted.Count(each => each.Type == EventType.Ok));
        if (options.Availability is not { } least || asked == 0)
            return null;
        var sentence = $"{done} of {asked} operations succeeded ({100.0 * done / asked:0.#} %). --availability requires {100 * least:0.#} %.";
        return done >= least * asked
            ? Judgement.Held(NodeTestResult.Availability, sentence, Size)
            : Violated(NodeTestResult.Availability, "too-few", sentence);
    }

    /// <summary>An operation that never succeeds is a violation, unless a correct node could have rejected it too.</summary>
    private Judgement? NeverDone(string function)
    {
        HistoryEvent[] ends =
            [.. Events.Where(each => each.Type != EventType.Invoke && string.Equals(each.Function, function, StringComparison.Ordinal))];
        if (Array.Exists(ends, each => each.Type == EventType.Ok))
            return null;
        var reasons = ends.Select(each => each.Error?.ToString() ?? "").ToArray();
        var reason = Array.Find(reasons, ProtocolError.IsOfState) ?? Array.Find(reasons, each => !MayBeRight(each)) ?? reasons.FirstOrDefault();
        var sentence = reason is null
            ? $"No {function} request was sent."
            : $"None of {ends.Length} {function} requests succeeded. One ended with: {reason}.";
        return reason is null || MayBeRight(reason)
            ? Judgement.Undecided(NodeTestResult.Answering, UnknownReason.NothingTested, $"{sentence} Raise --rate or --time-limit.", Size)
            : Violated(NodeTestResult.Answering, "never-done", sentence);
    }

    private Judgement? Unanswered()
    {
        if (!workload.RequiresEveryReply)
            return null;
        var calledAt = new Dictionary<int, long>();
        foreach (var each in Events)
        {
            var node = options.Work.NodeOf(each.Process);
            if (each.Type == EventType.Invoke)
            {
                calledAt[each.Process] = each.Time!.Value;
            }
            else if (each.Type != EventType.Ok && !wasDown(node, calledAt[each.Process], each.Time!.Value))
            {
                return Violated(
                    NodeTestResult.Answering, "unanswered", $"Every {each.Function} must succeed, but one on {node} ended with: {each.Error}.");
            }
        }

        return null;
    }

    private Judgement Violated(string property, string anomaly, string sentence) => Judgement.Violated(property, anomaly, sentence, [], Size);

    private static bool MayBeRight(string error) =>
        ProtocolError.IsOfState(error) || error.EndsWith(TestClients.Away, StringComparison.Ordinal);
}
