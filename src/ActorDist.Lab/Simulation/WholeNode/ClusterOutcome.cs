using System.Text.Json.Serialization;
using ActorDist.Lab.Demo;

namespace ActorDist.Lab.Simulation.WholeNode;

/// <summary>The result of one simulated run of whole nodes.</summary>
/// <param name="Seed">The plan's seed.</param>
/// <param name="Verdict">The verdict.</param>
/// <param name="Reason">Null if it held. Otherwise the workload or check that failed, a colon, and the details.</param>
internal sealed record ClusterOutcome(int Seed, Verdict Verdict, string? Reason)
{
    /// <summary>The files in a run's folder through which the lab and the simulation host talk.</summary>
    public const string PlanFile = "plan.json", OutcomeFile = "outcome.json";

    /// <summary>Equal for two runs of the same plan on the same build.</summary>
    public string? TraceHash { get; init; }

    public long Operations { get; init; }

    public int Faults { get; init; }

    public double SimulatedSeconds { get; init; }

    public double CpuSeconds { get; init; }

    /// <summary>The HTML report, if the run's folder was kept.</summary>
    public string? Report { get; init; }

    /// <summary>The plan file that replays the run, if the run's folder was kept.</summary>
    public string? Plan { get; init; }

    /// <summary>The runs that held before this one in the same process.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ClusterOutcome>? Earlier { get; init; }

    public bool FailsLike(ClusterOutcome other) =>
        Verdict == other.Verdict && string.Equals(Reason?.Split(':')[0], other.Reason?.Split(':')[0], StringComparison.Ordinal);
}
