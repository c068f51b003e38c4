namespace ActorDist.Cluster.Faults.Links;

/// <summary>A rule for one link, which replaces its current rule.</summary>
public sealed record LinkFault(Link Link, LinkRule Rule);
