namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>A node that stayed inside the only connected majority of the replicas does not exit.</summary>
/// <remarks>
/// No node can know of a fault that is too short to detect. If one end of a broken link keeps stalling briefly, it still appears to form
/// a majority, and the other end may yield to it. So a node has stayed only if it did both in truth and by the detectable faults.
/// </remarks>
/// <param name="toleratedSeconds">A node that was outside for less than this still counts as having stayed.</param>
internal sealed class MajorityStaysRule(double toleratedSeconds)
{
    public const string Check = "exit";

    private readonly DetectedFaults _detected = new(detectionSeconds: toleratedSeconds);
    private readonly MajorityAbsences _trueAbsences = new();
    private readonly MajorityAbsences _detectedAbsences = new();

    /// <summary>The manual's times. They are not read from the nodes, so a wrong setting is a violation too.</summary>
    public static MajorityStaysRule Of(string profile) => profile switch
    {
        "production" => new(toleratedSeconds: 5),
        "demo" => new(toleratedSeconds: 2.5),
        _ => new(toleratedSeconds: 1),
    };

    public void Observe(ClusterSample sample)
    {
        _trueAbsences.Observe(sample);
        _detectedAbsences.Observe(_detected.Observe(sample));
    }

    /// <summary>The two absences are not added, because both count the same long fault.</summary>
    public bool MayExit(string node) => Math.Max(_trueAbsences.SecondsOf(node), _detectedAbsences.SecondsOf(node)) >= toleratedSeconds;
}
