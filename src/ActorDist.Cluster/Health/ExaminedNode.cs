using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Health;

/// <summary>A member as the doctor found it. A node that answers without a report runs a version that has no checks.</summary>
internal sealed record ExaminedNode(string Name, ReplicaId Disk, bool Answers, HealthReporter.Report? Report)
{
    /// <summary>Bounds on how far its clock is ahead of the doctor's, in milliseconds. Network delay only widens them.</summary>
    public (long Min, long Max) ClockOffset { get; init; }

    /// <summary>A replica with a full disk answers, but cannot acknowledge a write.</summary>
    public bool CanWrite =>
        Answers && !(Report?.Findings ?? []).Any(finding => finding is { Check: NodeChecks.Disk, Status: HealthStatus.Critical });
}
