using System.Text.Json.Serialization;

namespace ActorDist.Bench.Quorum.Reports;

/// <summary>The result of one node's anti-entropy exchanges.</summary>
/// <param name="Node">The node.</param>
/// <param name="Exchanged">The peers whose exchange finished.</param>
/// <param name="Failed">The peers whose exchange failed.</param>
/// <param name="Received">The number of objects repaired on this node.</param>
/// <param name="Bytes">Bytes that it sent for them.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
internal sealed record RepairReport(
    string Node, IReadOnlyList<string> Exchanged, IReadOnlyList<string> Failed, long Received, long Bytes);
