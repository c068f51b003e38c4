using ActorDist.Core.Consensus;

namespace ActorDist.Core.Lifecycle;

/// <summary>A node's next action to rejoin its cluster. At most one action is set.</summary>
/// <param name="Says">The report to send to its peers.</param>
internal sealed record RejoiningStep(Whereabouts Says)
{
    /// <summary>Join the Akka cluster of this replica.</summary>
    public ReplicaId? Join { get; init; }

    /// <summary>Form a new Akka cluster for the waiting nodes to join.</summary>
    public bool Begin { get; init; }

    /// <summary>If set, leave the Akka cluster and restart to join the others. The text gives the reason.</summary>
    public string? StartAgain { get; init; }

    /// <summary>A human-readable reason why the node is waiting.</summary>
    public string? Waits { get; init; }

    /// <summary>Whether this node is in the Akka cluster that has a majority of the replicas.</summary>
    public bool IsSettled => Says is { IsMember: true, HasMajority: true };
}
