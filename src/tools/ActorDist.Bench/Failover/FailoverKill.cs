namespace ActorDist.Bench.Failover;

/// <summary>
/// The stages of one failover, in seconds after SIGKILL, or null if not seen in time. With two victims, the later counts.
/// </summary>
/// <param name="System">The failover configuration.</param>
/// <param name="Case">The scenario.</param>
/// <param name="Evidence">A survivor reported decisive crash evidence.</param>
/// <param name="Downed">The first survivor saw it Down, or no longer as a member.</param>
/// <param name="RemovedFirst">The first survivor no longer had it as a member.</param>
/// <param name="RemovedAll">No survivor had it as a member.</param>
/// <param name="Answered">Every shard answered for a request known before, asked through the survivors in turn.</param>
/// <param name="FalseDownings">The number of live members that were downed or removed.</param>
internal sealed record FailoverKill(
    string System,
    string Case,
    double? Evidence,
    double? Downed,
    double? RemovedFirst,
    double? RemovedAll,
    double? Answered,
    int FalseDownings);
