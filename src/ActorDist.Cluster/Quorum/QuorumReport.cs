namespace ActorDist.Cluster.Quorum;

/// <summary>The status of a node's quorum replica. Counters are totals since the node started.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Replica">Its replica ID, as 32 hexadecimal digits.</param>
/// <param name="WaitingFor">The reason that it is not serving yet, or null.</param>
/// <param name="Requests">Active requests, including answered ones that await late replies.</param>
/// <param name="Repairs">Objects sent by read repair.</param>
/// <param name="HandedOff">Hints delivered to their primaries.</param>
/// <param name="Exchanges">Anti-entropy exchanges that it started and completed.</param>
/// <param name="Exchanged">Objects updated by anti-entropy.</param>
/// <param name="IsTreeBuilt">Whether the hash trees cover every object.</param>
/// <param name="Hints">The number of stored hints for each target node.</param>
/// <param name="RequestBytes">Bytes sent for requests.</param>
/// <param name="HandOffBytes">Bytes sent for hinted hand-off.</param>
/// <param name="AntiEntropyBytes">Bytes sent for anti-entropy.</param>
internal sealed record QuorumReport(
    string Node,
    string Replica,
    string? WaitingFor,
    int Requests,
    long Repairs,
    long HandedOff,
    long Exchanges,
    long Exchanged,
    bool IsTreeBuilt,
    IReadOnlyDictionary<string, long> Hints,
    long RequestBytes,
    long HandOffBytes,
    long AntiEntropyBytes);

/// <summary>A replica's own copy of an object, excluding hints.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Clock">The formatted vector clock. Empty for a missing or last-write-wins object.</param>
/// <param name="Siblings">The number of values, including tombstones. 0 if the object is missing.</param>
/// <param name="Bytes">The total size of the values.</param>
/// <param name="Digest">A hash of the object's history as 16 hexadecimal digits, equal for equal copies. Empty if it is missing.</param>
/// <param name="Epoch">The epoch of this replica's dots for the object, or 0 for none.</param>
internal sealed record QuorumInspection(string Node, string Clock, int Siblings, long Bytes, string Digest, ulong Epoch);

/// <summary>The result of a manual anti-entropy run on one node.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Exchanged">The peers with which an exchange completed.</param>
/// <param name="Failed">The peers with which it failed.</param>
/// <param name="Received">The number of objects updated on this node during the run.</param>
/// <param name="Bytes">The anti-entropy bytes that this node sent during the run.</param>
internal sealed record QuorumRepair(string Node, IReadOnlyList<string> Exchanged, IReadOnlyList<string> Failed, long Received, long Bytes);
