using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Transactions;

/// <summary>One workload on both systems.</summary>
/// <param name="Workload">The workload.</param>
/// <param name="Ours">ActorDist's result, if it ran.</param>
/// <param name="Etcd">etcd's result, if it ran.</param>
internal sealed record TransactionRow(TransactionWorkload Workload, Measurement? Ours, Measurement? Etcd)
{
    /// <summary>Our throughput divided by etcd's, or null if either is missing or zero.</summary>
    public double? Ratio => Ours is { OpsPerSecond: > 0 } ours && Etcd is { OpsPerSecond: > 0 } etcd ? ours.OpsPerSecond / etcd.OpsPerSecond : null;
}
