using ActorDist.Cluster.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;

namespace ActorDist.Cluster.Quorum.Actors;

/// <summary>The identity and limits of one node's quorum actors.</summary>
/// <param name="Node">The node's name and replica ID.</param>
/// <param name="Incarnation">The node's start count, durably incremented before the actors start.</param>
/// <param name="Settings">The configured limits.</param>
/// <param name="Clock">The node's clock.</param>
/// <param name="OnFatal">Stops the node. Called at most once.</param>
internal sealed record QuorumNodeOptions(
    Member Node, long Incarnation, QuorumSettings Settings, NodeClock Clock, Action<Exception> OnFatal)
{
    /// <summary>Changes limits that have no setting. The simulator shrinks them.</summary>
    public Func<QuorumReplicaOptions, QuorumReplicaOptions> Adjust { get; init; } = static options => options;

    public QuorumReplicaOptions ReplicaOptions(string cluster) => Adjust(new(Node.Id, Incarnation, cluster, Settings.Buckets)
    {
        FallbackAfter = (long)Settings.FallbackAfter.TotalMilliseconds,
        MaxRequests = Settings.MaxRequests,
        MaxClockSkew = (long)Settings.MaxClockSkew.TotalMilliseconds,
        MaxHints = Settings.MaxHints,
        HandOffEvery = (long)Settings.HandOffEvery.TotalMilliseconds,
        ExchangeEvery = (long)Settings.ExchangeEvery.TotalMilliseconds,
    });
}
