using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Transactions;

/// <summary>One workload on both systems.</summary>
/// <param name="Workload">The workload.</param>
/// <param name="Ours">ActorDist's result, if it ran.</param>
/// <param name="Etcd">etcd's result, if it ran.</param>
internal sealed record TransactionRow(TransactionWorkload Workload, Measurement? Ours, Measurement? Etcd)
{
    /// <summary>Our throughput divided by etcd's, or null if either is missing or zero.</summary>
    public double? Ratio => Ours?.RatioTo(Etcd);

    /// <summary>etcd's result for the same writes in an idempotent Txn, if it ran.</summary>
    public Measurement? EtcdIdempotent { get; init; }

    /// <summary>Our throughput divided by that of <see cref="EtcdIdempotent"/>.</summary>
    public double? RatioToIdempotent => Ours?.RatioTo(EtcdIdempotent);
}
