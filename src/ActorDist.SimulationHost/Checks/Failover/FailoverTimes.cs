namespace ActorDist.SimulationHost.Checks.Failover;

/// <summary>
/// The deadlines in docs/takeover.md, in seconds. They are not read from the nodes, so a wrong setting is a violation too.
/// </summary>
/// <param name="Silence">The silence after which a link counts as broken.</param>
/// <param name="Tolerance">The minimum time that a node keeps running after it is cut off from the majority.</param>
/// <param name="Stop">The maximum time from a fault until the losing nodes have stopped.</param>
/// <param name="Recovery">The maximum time from a fault until every shard runs again.</param>
internal sealed record FailoverTimes(double Silence, double Tolerance, double Stop, double Recovery)
{
    /// <summary>How long a shard may be missing after a proven crash, or while it is rebalanced.</summary>
    public const double ShardMove = 5;

    public const double JoiningGrace = 5;

    /// <summary>Halfway between the minority's timeout and the earliest decision of the resolver, which waits twice as long.</summary>
    public double EarlyStop => Tolerance * 1.5;

    public static FailoverTimes Of(string profile) => profile switch
    {
        "production" => new(Silence: 3, Tolerance: 5, Stop: 17, Recovery: 30),
        "demo" => new(Silence: 2, Tolerance: 2.5, Stop: 9, Recovery: 20),
        _ => new(Silence: 1, Tolerance: 1, Stop: 5, Recovery: 15),
    };
}
