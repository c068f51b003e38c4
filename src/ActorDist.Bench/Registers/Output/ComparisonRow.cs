using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Registers.Output;

/// <summary>One workload's results for ActorDist and its baseline, which is etcd or another version.</summary>
/// <param name="Workload">The workload.</param>
/// <param name="Ours">ActorDist's result, if it ran.</param>
/// <param name="Etcd">etcd's result, if it ran.</param>
internal sealed record ComparisonRow(BenchWorkload Workload, Measurement? Ours, Measurement? Etcd)
{
    /// <summary>The throughput ratio below which a workload counts as a regression. Smaller differences are noise.</summary>
    private const double Slower = 0.9;

    /// <summary>The other version's result, if it ran.</summary>
    public Measurement? Other { get; init; }

    /// <summary>Our throughput divided by the baseline's, or null if either is missing or zero.</summary>
    public double? Ratio => Ours is { OpsPerSecond: > 0 } ours && (Other ?? Etcd) is { OpsPerSecond: > 0 } beside
        ? ours.OpsPerSecond / beside.OpsPerSecond
        : null;

    /// <summary>Whether every operation succeeded on both systems.</summary>
    public bool IsClean => Ours is not { IsClean: false } && (Other ?? Etcd) is not { IsClean: false };

    /// <summary>Whether ours is slower than another version was.</summary>
    public bool IsSlower => Other is not null && Ratio < Slower;

    /// <summary>Takes the medians of each system's rounds. A system that did not run has no rounds.</summary>
    public static ComparisonRow Of(
        BenchWorkload workload,
        IReadOnlyCollection<Measurement> ours,
        IReadOnlyCollection<Measurement> etcd,
        IReadOnlyCollection<Measurement>? other = null) =>
        new(workload, MedianOrNull(ours), MedianOrNull(etcd)) { Other = MedianOrNull(other ?? []) };

    private static Measurement? MedianOrNull(IReadOnlyCollection<Measurement> rounds) =>
        rounds.Count == 0 ? null : Measurement.MedianOf(rounds);
}
