using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Crdts.Updates;

/// <summary>Updates of one type at one level, as medians of the rounds.</summary>
/// <param name="Workload">counter or set.</param>
/// <param name="Type">The CRDT type name in the API.</param>
/// <param name="By">The implementation and its replication style.</param>
/// <param name="Level">The write level: local or majority.</param>
/// <param name="Median">The median measurement.</param>
/// <param name="Rounds">Updates per second in each round.</param>
internal sealed record UpdateRow(string Workload, string Type, string By, string Level, Measurement Median, IReadOnlyList<double> Rounds);
