namespace ActorDist.Management.Overview.Gossip;

/// <summary>Asks a <see cref="GossipLog"/> for its current view and for those after a time, in Unix milliseconds.</summary>
internal sealed record GossipQuery(long After) : OverviewProtocol.IOverviewMessage;
