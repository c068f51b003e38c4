namespace ActorDist.Core.Consensus.Accepting;

/// <summary>A replica's stored metadata.</summary>
/// <param name="Configuration">The newest known configuration.</param>
/// <param name="Floor">The bound left by garbage collection.</param>
/// <param name="Copy">Progress of the register copy for a joint configuration.</param>
internal sealed record ReplicaMeta(Configuration Configuration, Floor Floor, CopyProgress Copy)
{
    /// <summary>A replica on a new disk.</summary>
    public static ReplicaMeta New { get; } = new(Configuration.None, default, default);
}
