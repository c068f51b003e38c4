using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Health;

/// <summary>A member as the doctor found it. A summary may count it as answering before its report has arrived.</summary>
internal sealed record ExaminedNode(string Name, ReplicaId Disk, bool Answers, HealthReporter.Report? Report)
{
    /// <summary>Bounds on how far its clock is ahead of the doctor's, in milliseconds. Network delay only widens them.</summary>
    public (long Min, long Max) ClockOffset { get; init; }

    /// <summary>A replica with a full disk answers, but cannot acknowledge a write.</summary>
    public bool CanWrite =>
        Answers && !(Report?.Findings ?? []).Any(finding => finding is { Check: NodeChecks.Disk, Status: HealthStatus.Critical });
}
