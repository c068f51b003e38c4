using ActorDist.Lab.Runs;
using ActorDist.Lab.Soak.Workloads;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Lab.Soak;

/// <summary>What a workload of a round came to.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Kinds">The kinds of operations of which each must be answered while faults are made.</param>
/// <param name="Operations">What its clients asked and were told.</param>
/// <param name="Judgements">A judgement a property.</param>
internal sealed record WorkloadResult(
    string Name, IReadOnlyList<string> Kinds, IReadOnlyList<ClientOperation> Operations, IReadOnlyList<Judgement> Judgements)
{
    /// <summary>Whether each kind must be answered during every fault too.</summary>
    public bool NeedsMajorityOnly { get; init; } = true;

    /// <summary>Its history as it is kept; null where nobody wants it.</summary>
    public JudgedHistory? History { get; init; }

    /// <summary>How many operations ended so.</summary>
    public int Count(OperationOutcome outcome) => Operations.Count(each => each.Outcome == outcome);

    /// <summary>Whether an operation was answered within a time, in seconds since the round's start.</summary>
    /// <param name="kind">Of this kind.</param>
    /// <param name="from">From when.</param>
    /// <param name="to">Until when.</param>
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
            History = new JudgedHistory(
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
