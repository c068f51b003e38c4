using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using Judged = ActorDist.Verification.Judgements.Verdict;
using RunCoverage = ActorDist.Verification.Verdicts.RunCoverage;

namespace ActorDist.NodeVerification.Soak;

/// <summary>The results and evidence of a soak round.</summary>
/// <param name="Plan">The round's plan.</param>
/// <param name="Workloads">The result of each workload.</param>
/// <param name="Faults">The faults and their evidence.</param>
/// <param name="Main">The fault period, in seconds since the round's start.</param>
internal sealed record RoundResult(
    RoundPlan Plan, IReadOnlyList<WorkloadResult> Workloads, IReadOnlyList<RunFault> Faults, (double From, double To) Main)
{
    /// <summary>The time from healing until every workload succeeded again, or null if one never did.</summary>
    public TimeSpan? Progress { get; init; }

    /// <summary>Describes a failure to recover after healing, or unsafe node behaviour. Null if there was neither.</summary>
    public string? Stuck { get; init; }

    /// <summary>A failure of the test harness itself, if any.</summary>
    public string? Trouble { get; init; }

    /// <summary>The result of reading every node after healing.</summary>
    public RunCoverage Probed { get; init; } = new();

    /// <summary>The nemeses that had an observed effect. Faults are recorded in plan order, and one that fails ends its group.</summary>
    public IEnumerable<string> EffectiveNemeses()
    {
        var recorded = new Queue<RunFault>(Faults);
        foreach (var group in Plan.Faults)
        {
            foreach (var nemesis in group.Nemeses)
            {
                if (!recorded.TryDequeue(out var fault) || fault.NotMade is not null)
                    break;
                if (fault.Evidence.Count > 0)
                    yield return nemesis;
            }
        }
    }

    /// <summary>Returns the verdict, with a reason if the round did not pass.</summary>
    public (Verdict Verdict, string? Reason) Decide()
    {
        if (Violation() is { } violation)
            return (Verdict.Violated, violation);
        return Coverage().Conclude();
    }

    private string? Violation() => Workloads
        .SelectMany(workload => workload.Judgements.Where(each => each.Verdict == Judged.Violated).Select(each => $"{workload.Name}: {each.Sentence}"))
        .FirstOrDefault() ?? Stuck;

    private RunCoverage Coverage()
    {
        var coverage = Trouble is null ? Probed : Probed.Require(met: false, Trouble);
        foreach (var workload in Workloads)
        {
            coverage = coverage.Require(workload.Judgements.Count > 0, $"{workload.Name}: no checker ran");
            foreach (var each in workload.Judgements)
                coverage = coverage.Require(each.Verdict == Judged.Held, $"{workload.Name}, {each.Property}: {each.Sentence}");
            coverage = Answered(coverage, workload, Main, "during the faults");
        }

        // A random fault that could not be injected is reported, but excluded from the verdict. SoakVerdict checks the faults that the user
        // requested.
        RunFault[] injected = [.. Faults.Where(fault => fault.NotMade is null)];
        coverage = coverage.Require(Workloads.Count > 0, "there was no workload").Faults(injected).Require(
            injected.Length > 0, "no fault was injected");
        foreach (var fault in injected)
        {
            foreach (var workload in Workloads.Where(each => each.NeedsMajorityOnly))
                coverage = Answered(coverage, workload, (fault.From, fault.To), $"during a fault: {fault.What}");
        }

        return coverage;
    }

    private static RunCoverage Answered(RunCoverage coverage, WorkloadResult workload, (double From, double To) time, string when) =>
        workload.Kinds.Aggregate(coverage, (covered, kind) =>
            covered.Require(workload.WasAnswered(kind, time.From, time.To), $"{workload.Name}: no {kind} was answered {when}"));
}
