namespace ActorDist.Cluster.Registers;

/// <summary>A register's consensus state on one replica.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Promised">The highest ballot promised.</param>
/// <param name="Accepted">The ballot of the last accepted state, or "none".</param>
/// <param name="Version">That state's version, or 0.</param>
/// <param name="Exists">Whether that state has a value. False for a tombstone.</param>
/// <param name="Bytes">The size of the value.</param>
/// <param name="Operations">The number of operation records kept for deduplication.</param>
/// <param name="Chosen">The highest ballot known to be chosen.</param>
/// <param name="Round">The status of this node's current proposal, or null if it is idle.</param>
public sealed record RegisterInspection(
    string Node,
    string Promised,
    string Accepted,
    long Version,
    bool Exists,
    int Bytes,
    int Operations,
    string Chosen,
    string? Round);
