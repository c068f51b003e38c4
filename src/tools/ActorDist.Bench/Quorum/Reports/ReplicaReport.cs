using System.Text.Json.Serialization;

namespace ActorDist.Bench.Quorum.Reports;

/// <summary>The fields of a quorum replica's report that the benchmarks use. Counts are since the node's start.</summary>
/// <param name="Node">The node.</param>
/// <param name="HandedOff">Hints given to their primaries.</param>
/// <param name="IsTreeBuilt">Whether its hash trees count every object.</param>
/// <param name="Hints">Hints kept there, by the node that they are for.</param>
/// <param name="HandOffBytes">Bytes sent for hinted hand-off.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
internal sealed record ReplicaReport(
    string Node, long HandedOff, bool IsTreeBuilt, IReadOnlyDictionary<string, long> Hints, long HandOffBytes);
