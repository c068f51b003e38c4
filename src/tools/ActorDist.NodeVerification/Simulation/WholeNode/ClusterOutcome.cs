using System.Text.Json.Serialization;
using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Workloads;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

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

    /// <summary>How often the run reached each rare branch.</summary>
    public IReadOnlyDictionary<string, int> Probes { get; init; } = new Dictionary<string, int>(StringComparer.Ordinal);

    /// <inheritdoc cref="CheckCounts"/>
    public IReadOnlyDictionary<string, CheckCounts.Count> Checks { get; init; } = new CheckCounts().All;

    /// <summary>The faults and operations that led to a violation.</summary>
    public IReadOnlyList<string> Timeline { get; init; } = [];

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MessageCounts? Messages { get; init; }

    /// <summary>How often the run reached the switch of each seeded bug. Null in an ordinary build.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, int>? Switches { get; init; }

    internal string? Check => Reason?.Split(':')[0];

    public bool Catches(string bug) => Verdict == Verdict.Violated && Switches?.ContainsKey(bug) is true;

    /// <summary>Whether it is a violation that no seeded bug can explain, because the run had none or never reached it.</summary>
    public bool FailsWithout(string? bug) => Verdict == Verdict.Violated && (bug is null || !Catches(bug));

    public bool FailsLike(ClusterOutcome other) => (Seed, Verdict, Check) == (other.Seed, other.Verdict, other.Check);

    /// <summary>The plan names a mutant, a profile or a setting that the node does not accept.</summary>
    public static ClusterOutcome Invalid(int seed, string reason) => new(seed, Verdict.Unknown, reason) { IsInvalid = true };

    /// <inheritdoc cref="Invalid"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInvalid { get; init; }
}

/// <summary>
/// TCP writes between nodes: the idle rate per second, and the extra writes per scaling request with 1 and with 64 clients.
/// </summary>
internal sealed record MessageCounts(int Members, double IdlePerSecond, double PerSingleRequest, double PerConcurrentRequest);
