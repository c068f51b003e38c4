using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Quorum.Loads;

/// <summary>One workload of 64 clients on one store, as medians of the rounds.</summary>
/// <param name="Workload">put or get.</param>
/// <param name="Store">The store and its mode.</param>
/// <param name="Median">The median measurement.</param>
/// <param name="Rounds">Operations per second in each round.</param>
internal sealed record StoreRow(string Workload, string Store, Measurement Median, IReadOnlyList<double> Rounds);
