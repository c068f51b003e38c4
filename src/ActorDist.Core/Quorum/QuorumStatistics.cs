namespace ActorDist.Core.Quorum;

/// <summary>A quorum replica's current activity and its counters since start-up.</summary>
/// <param name="Requests">Active requests, including answered ones that linger.</param>
/// <param name="Repairs">Read repairs sent.</param>
/// <param name="HandedOff">Hints delivered.</param>
/// <param name="Exchanges">Completed anti-entropy exchanges started by this replica.</param>
/// <param name="Exchanged">Local objects changed by exchanges.</param>
/// <param name="IsTreeBuilt">Whether the hash trees are complete. Exchanges wait for this.</param>
/// <param name="IsExchanging">Whether an exchange started by this replica is in progress.</param>
internal sealed record QuorumStatistics(
    int Requests, long Repairs, long HandedOff, long Exchanges, long Exchanged, bool IsTreeBuilt, bool IsExchanging);
