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
    public double? Ratio => Ours?.RatioTo(Other ?? Etcd);

    /// <summary>etcd's result for the same writes in an idempotent Txn, if it ran.</summary>
    public Measurement? EtcdIdempotent { get; init; }

    /// <summary>Our throughput divided by that of <see cref="EtcdIdempotent"/>.</summary>
    public double? RatioToIdempotent => Ours?.RatioTo(EtcdIdempotent);

    /// <summary>Our throughput divided by our own without idempotency keys, if that was measured.</summary>
    public double? RatioToUnkeyed { get; init; }

    /// <summary>Whether every operation succeeded on both systems.</summary>
    public bool IsClean => new[] { Ours, Other, Etcd, EtcdIdempotent }.All(measured => measured is not { IsClean: false });

    /// <summary>Whether ours is slower than another version was.</summary>
    public bool IsSlower => Other is not null && Ratio < Slower;

    /// <summary>Takes the medians of each system's rounds. A system that did not run has no rounds.</summary>
    public static ComparisonRow Of(
        BenchWorkload workload,
        IReadOnlyCollection<Measurement> ours,
        IReadOnlyCollection<Measurement> etcd,
        IReadOnlyCollection<Measurement>? other = null) =>
        new(workload, Measurement.MedianOrNull(ours), Measurement.MedianOrNull(etcd)) { Other = Measurement.MedianOrNull(other ?? []) };
}
