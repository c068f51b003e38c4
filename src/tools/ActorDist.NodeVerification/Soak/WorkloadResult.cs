using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Soak;

/// <summary>The result of one workload in a round.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Kinds">The operation kinds that must each succeed during the fault period.</param>
/// <param name="Operations">The client history.</param>
/// <param name="Judgements">One result per property.</param>
internal sealed record WorkloadResult(
    string Name, IReadOnlyList<string> Kinds, IReadOnlyList<ClientOperation> Operations, IReadOnlyList<Judgement> Judgements)
{
    /// <summary>Whether each kind must be answered during every fault too.</summary>
    public bool NeedsMajorityOnly { get; init; } = true;

    /// <summary>The history to save in the report, if any.</summary>
    public CheckedHistory? History { get; init; }

    /// <summary>Counts the operations with an outcome.</summary>
    public int Count(OperationOutcome outcome) => Operations.Count(each => each.Outcome == outcome);

    /// <summary>Whether an operation of this kind succeeded within an interval, in seconds since the round's start.</summary>
    public bool WasAnswered(string kind, double from, double to) => Operations.Any(each =>
        each is { Outcome: OperationOutcome.Ok, Return: { } end } && end / 1e9 >= from && end / 1e9 <= to
        && string.Equals(each.Function, kind, StringComparison.Ordinal));

    /// <summary>Runs the checkers of a workload that has finished.</summary>
    public static WorkloadResult Of(string name, ISoakWorkload workload, RunRecorder run)
    {
        List<Judgement> judgements;
        try
        {
            judgements = [.. workload.Judge()];
        }
        catch (FormatException e)
        {
            var size = new HistorySize(workload.History.Operations.Count, 0);
            judgements = [Judgement.Undecided("history", UnknownReason.NotJudgeable, $"Undecided: the history cannot be read: {e.Message}", size)];
        }

        return new WorkloadResult(name, workload.Kinds, workload.History.Operations, judgements)
        {
            NeedsMajorityOnly = workload.NeedsMajorityOnly,
            History = new CheckedHistory(
                name,
                workload.History.Clients,
                run.WithFaults(workload.History.Events()),
                judgements.ToDictionary(each => each.Property, StringComparer.Ordinal))
            {
                Judges = workload.Judges,
            },
        };
    }
}
