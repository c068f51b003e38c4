using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Groups.Schedules;
using ActorDist.Cluster.Registers;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>The register operations that a group's owner needs. Groups are identified as <c>TENANT/ID</c>.</summary>
internal interface IGroupRecords
{
    /// <summary>Increments the group's epoch, which fences out earlier owners, and reads the group.</summary>
    Task<RecordReply> ClaimAsync(string group);

    /// <summary>Performs a linearizable read of the group.</summary>
    Task<RecordReply> ReadAsync(string group);

    /// <summary>Applies a converger's command to the group's register.</summary>
    Task<RecordReply> MarkDirtyAsync(string group, ConvergerOutput.MarkDirty command);

    /// <inheritdoc cref="MarkDirtyAsync"/>
    Task<RecordReply> RecordVictimsAsync(string group, ConvergerOutput.RecordVictims command);

    /// <inheritdoc cref="MarkDirtyAsync"/>
    Task<RecordReply> SettleAsync(string group, ConvergerOutput.Settle command);

    /// <summary>Executes a scheduled policy. Each occurrence fires at most once, even with several callers.</summary>
    Task<RecordReply> FireAsync(string group, Occurrence occurrence);

    /// <summary>Records in the history that runs were too late to fire, and reads the group. The default only reads it.</summary>
    internal Task<RecordReply> SkipAsync(string group, Occurrence expired) => ReadAsync(group);

    /// <summary>Checks whether the group has work for its owner. Without a quorum, assumes that it needs convergence.</summary>
    Task<GroupNeeds> NeedsAsync(string group);

    /// <summary>Lists groups in key order, including every group whose creation was acknowledged before the call.</summary>
    /// <param name="after">The key to start after, or an empty string for the first page.</param>
    /// <param name="limit">The maximum number of groups.</param>
    /// <exception cref="QuorumUnavailableException">No quorum responded.</exception>
    Task<IReadOnlyList<string>> ListAsync(string after, int limit);
}

/// <summary>The work that a group has for its owner.</summary>
internal enum GroupNeeds
{
    /// <summary>The group needs only periodic reconciliation.</summary>
    Nothing,

    /// <summary>The group needs a running owner to fire its schedules.</summary>
    Attention,

    /// <summary>The group needs a convergence round.</summary>
    Convergence,
}
