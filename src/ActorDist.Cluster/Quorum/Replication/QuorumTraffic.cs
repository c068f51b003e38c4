using System.Runtime.InteropServices;

namespace ActorDist.Cluster.Quorum.Replication;

/// <summary>The encoded bytes that a quorum replica has sent to its peers since it started.</summary>
/// <param name="Requests">Reads, writes and their replies, including read repair.</param>
/// <param name="HandOff">Hints delivered to their primaries.</param>
/// <param name="AntiEntropy">Hash comparisons and object exchanges.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct QuorumTraffic(long Requests, long HandOff, long AntiEntropy);
