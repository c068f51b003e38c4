namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>
/// If a majority of the replicas has been running and fully connected for 5 s, an operation through each of them succeeds within 2 s.
/// </summary>
internal sealed class MajorityAnswersRule(ConnectionHistory history)
{
    public const string Check = "failover";
    public const double SettleSeconds = 5;
    public const double AnswerSeconds = 2;

    /// <summary>A link counts as working up to this delay in each direction.</summary>
    public const double LatencySeconds = 0.02;

    /// <summary>Whether an operation must succeed. Ask again at its deadline, because a fault may have ended the majority.</summary>
    public bool MustAnswer(string node, double sentAt) => history.MajoritiesSince(sentAt - SettleSeconds)
        .SelectMany(majority => majority)
        .Any(replica => string.Equals(replica.Name, node, StringComparison.Ordinal));
}
