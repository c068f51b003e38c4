using ActorDist.Cluster.Faults.Links;

namespace ActorDist.Cluster.Faults.Control;

/// <summary>The result of a fault request.</summary>
/// <param name="Fault">The requested fault, such as <c>partition</c>, <c>heal</c> or <c>clock</c>.</param>
/// <param name="Nodes">The outcome on each node involved.</param>
/// <param name="Links">The requested link rules.</param>
/// <param name="NotMade">The rules that no node confirmed.</param>
public sealed record FaultReport(
    string Fault, IReadOnlyList<NodeOutcome> Nodes, IReadOnlyList<LinkFault> Links, IReadOnlyList<LinkFault> NotMade)
{
    /// <summary>Whether the fault is fully applied. A cut link needs only one of its two ends to confirm.</summary>
    public bool IsMade { get; } = Links.Count > 0
        ? NotMade.Count == 0
        : Nodes.All(node => node.Outcome is FaultOutcome.Applied);
}

/// <summary>The result of a fault request on one node.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Outcome">Whether the node applied the fault.</param>
/// <param name="Error">The reason, unless it was applied.</param>
public sealed record NodeOutcome(string Node, FaultOutcome Outcome, string? Error);

/// <summary>Whether a node applied its part of a fault.</summary>
public enum FaultOutcome
{
    /// <summary>The node applied the fault.</summary>
    Applied,

    /// <summary>The node definitely did not apply the fault.</summary>
    Failed,

    /// <summary>The node did not answer, and may have applied the fault.</summary>
    Unknown,
}
