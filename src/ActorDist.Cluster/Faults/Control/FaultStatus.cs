using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Table;

namespace ActorDist.Cluster.Faults.Control;

/// <summary>The active faults in a cluster.</summary>
/// <param name="Nodes">Each node's own report.</param>
/// <param name="Silent">The nodes that did not answer, with the reasons.</param>
public sealed record FaultStatus(IReadOnlyList<NodeFaultStatus> Nodes, IReadOnlyList<NodeOutcome> Silent);

/// <summary>The active faults on one node.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="ClockSkew">Its clock skew, such as <c>-5s</c>.</param>
/// <param name="Rules">The rules of its faulty links.</param>
/// <param name="Links">Its traffic counters since it started.</param>
public sealed record NodeFaultStatus(
    string Node, string ClockSkew, IReadOnlyList<LinkRuleText> Rules, IReadOnlyList<LinkObservation> Links);

/// <summary>A link rule formatted for display.</summary>
/// <param name="From">The link's sender.</param>
/// <param name="To">The link's receiver.</param>
/// <param name="Rule"><c>cut</c>, or <c>slow</c> with its parameters.</param>
public sealed record LinkRuleText(string From, string To, string Rule)
{
    /// <summary>Formats a link fault.</summary>
    public static LinkRuleText Of(LinkFault fault) => new(fault.Link.From, fault.Link.To, fault.Rule.ToString());
}
