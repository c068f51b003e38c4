namespace ActorDist.Bench.Failover;

/// <summary>Options of the failover benchmark.</summary>
/// <param name="Nodes">Nodes of each cluster.</param>
/// <param name="Kills">Kills of each case.</param>
/// <param name="Cases">The cases.</param>
/// <param name="Systems">The failover configurations.</param>
/// <param name="Profile">The profile of every node.</param>
/// <param name="Rate">Background requests per second.</param>
/// <param name="Busy">The number of competing busy loops.</param>
internal sealed record FailoverOptions(
    int Nodes, int Kills, IReadOnlyList<FailoverCase> Cases, IReadOnlyList<FailoverSystem> Systems, string Profile, int Rate, int Busy);
