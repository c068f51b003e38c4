using System.Text.Json;

namespace ActorDist.Core.Lifecycle;

/// <param name="State">The node's state.</param>
/// <param name="Reason">Why it is in that state, in full sentences.</param>
internal sealed record LifecycleStatus(LifecycleState State, string Reason)
{
    public static LifecycleStatus Starting { get; } = new(LifecycleState.Discovering, "The node has not joined a cluster yet.");

    public static LifecycleStatus Leaving { get; } = new(LifecycleState.Leaving, "The node is leaving.");

    /// <summary>The state as users see it, such as <c>awaiting-majority</c>.</summary>
    public string Name => JsonNamingPolicy.KebabCaseLower.ConvertName($"{State}");

    /// <summary>The addresses of the other seeds, or of the discovered nodes.</summary>
    public IReadOnlyList<NodeAddress> Seeds { get; init; } = [];

    /// <summary>Describes another running cluster that this node should have joined, or is null.</summary>
    public string? Conflict { get; init; }

    /// <summary>If this empty node has found an existing cluster to join, the name of one of its nodes.</summary>
    public string? Existing { get; init; }
}

internal enum LifecycleState
{
    /// <summary>The disk belongs to no cluster. The node asks its seeds, or the nodes that discovery lists.</summary>
    Discovering,

    /// <summary>The node reaches no member of its cluster, and too few replicas to form the cluster again.</summary>
    AwaitingMajority,

    /// <summary>The node reaches some members of its cluster, but not all.</summary>
    AwaitingLinks,

    Joining,

    Member,

    /// <summary>An operator has asked the node to end, so it will not return.</summary>
    Leaving,

    /// <summary>The node ends its actor system by its own decision, or because it was downed.</summary>
    Stopping,
}
