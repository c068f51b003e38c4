using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Health;

/// <summary>A replica's answer to a node that wants to stop.</summary>
/// <param name="Disk">The replica.</param>
/// <param name="CanWrite">Whether it votes, and has synced a write since it was asked.</param>
/// <param name="IsRepaired">Whether it has fetched the registers of a majority.</param>
/// <param name="Intent">Whether it wants to stop too.</param>
internal sealed record ReplicaCondition(ReplicaId Disk, bool CanWrite, bool IsRepaired, StopIntent Intent) : HealthReporter.IMessage;

/// <summary>The numbers are sent between nodes.</summary>
internal enum StopIntent
{
    None = 0,

    /// <summary>The node was told to stop, and keeps running while it is needed. Other nodes may count on it.</summary>
    Waiting = 1,

    /// <summary>The node may be gone at any time.</summary>
    Stopping = 2,
}
