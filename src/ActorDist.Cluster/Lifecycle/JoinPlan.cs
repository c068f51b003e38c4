using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Discovery;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Core.Lifecycle;
using Akka.Actor;

namespace ActorDist.Cluster.Lifecycle;

/// <summary>How a node finds its cluster. See <see cref="LifecycleOptions"/>.</summary>
internal sealed record JoinPlan(IReadOnlyList<Address> Seeds)
{
    public bool IsEmbedded { get; init; }

    public bool HasData { get; init; }

    public TimeSpan? SeedRetry { get; init; }

    public PeerSearch? Search { get; init; }

    /// <summary>Whether a node that has downed itself triggers Akka's leader steps.</summary>
    public bool HurriesLeader { get; init; }

    public LifecycleOptions OptionsFor(Akka.Cluster.Cluster cluster) =>
        new(EvidenceActor.KeyOf(cluster.SelfUniqueAddress), [.. Seeds.Select(NodeViewReader.AddressOf)])
        {
            IsEmbedded = IsEmbedded,
            HasData = HasData,
            SeedRetry = (long?)SeedRetry?.TotalMilliseconds,
            Discovery = Search is null ? null : ($"{Search.List}", new Gathering($"{cluster.SelfAddress}", Search.Enough, Search.Settled)),
            AllowsPlainMembers = cluster.SelectsByRole(),
            RequiresAllLinks = ReplicaMembership.Get(cluster.System).ResolvesPartitions,
        };
}
