using System.Collections.Immutable;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster.Sharding;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Events.Watching;

/// <summary>
/// Wraps Akka's default shard allocation and records its decisions at the coordinator. A new coordinator knows the previous owners only for
/// live nodes, so it reports a dead node's shards as allocated instead of recovered. A rebalance moves only the shards that an even spread
/// requires.
/// </summary>
internal sealed class RecordedAllocation(string type, NodeEventLog log) : IActorSystemDependentAllocationStrategy
{
    /// <summary>A region ends soon after its last hand-off. One that is still listed later was only missing for a moment.</summary>
    private const int LeavingRounds = 3;

    /// <summary>Each shard's last owner. The name is cached because it cannot be looked up after the member is removed.</summary>
    private readonly Dictionary<string, (Address Address, string Name)> _homes = new(StringComparer.Ordinal);

    /// <summary>The regions of the last rebalance round.</summary>
    private IActorRef[] _regions = [];

    /// <summary>Regions that are shutting down. Akka omits them when it allocates, but lists them as empty when it rebalances.</summary>
    private IActorRef[] _leaving = [];
    private int _roundsSinceAllocation;
    private IShardAllocationStrategy _decides = null!;
    private AkkaCluster _cluster = null!;

    /// <inheritdoc />
    public void Start(ActorSystem system)
    {
        _cluster = AkkaCluster.Get(system);
        _decides = ClusterSharding.Get(system).DefaultShardAllocationStrategy(ClusterShardingSettings.Create(system));
        (_decides as IActorSystemDependentAllocationStrategy)?.Start(system);
    }

    /// <inheritdoc />
    public async Task<IActorRef> AllocateShard(
        IActorRef requester, string shardId, IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations)
    {
        lock (_homes)
        {
            _leaving = [.. _regions.Except(currentShardAllocations.Keys)];
            _roundsSinceAllocation = 0;
        }

        var region = await _decides.AllocateShard(requester, shardId, currentShardAllocations);
        Remember(currentShardAllocations);
        lock (_homes)
        {
            var home = HomeOf(region);
            var isKnown = _homes.TryGetValue(shardId, out var before);
            _homes[shardId] = home;
            var kind = !isKnown || before.Address.Equals(home.Address) ? EventKind.ShardAllocated
                : _cluster.HasMemberAt(before.Address) ? EventKind.ShardHandedOff
                : EventKind.ShardRecovered;
            log.Record(kind, $"{type}/{shardId}", isKnown ? before.Name : null, home.Name);
        }

        return region;
    }

    /// <inheritdoc />
    public async Task<IImmutableSet<string>> Rebalance(
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations, IImmutableSet<string> rebalanceInProgress)
    {
        Remember(currentShardAllocations);
        IImmutableDictionary<IActorRef, IImmutableList<string>> staying;
        int total;
        lock (_homes)
        {
            _regions = [.. currentShardAllocations.Keys];
            if (_leaving.Length > 0 && ++_roundsSinceAllocation > LeavingRounds)
                _leaving = [];
            staying = currentShardAllocations.RemoveRange(_leaving);
            total = _homes.Count;
        }

        if (staying.Count == 0)
            return ImmutableHashSet<string>.Empty;
        var proposed = await _decides.Rebalance(staying, rebalanceInProgress);
        return NeededMoves.Among(proposed.ToHashSet(StringComparer.Ordinal), [.. staying.Values], total)
            .ToImmutableHashSet(StringComparer.Ordinal);
    }

    private void Remember(IImmutableDictionary<IActorRef, IImmutableList<string>> allocations)
    {
        lock (_homes)
        {
            foreach (var (region, shards) in allocations)
            {
                var home = HomeOf(region);
                foreach (var shard in shards)
                {
                    // A region may be listed briefly after its member is removed, so keep the cached name.
                    if (!_homes.TryGetValue(shard, out var before) || !before.Address.Equals(home.Address))
                        _homes[shard] = home;
                }
            }
        }
    }

    private (Address Address, string Name) HomeOf(IActorRef region)
    {
        var address = region.Path.Address.HasLocalScope ? _cluster.SelfAddress : region.Path.Address;
        return (address, NameOf(address));
    }

    private string NameOf(Address address) =>
        _cluster.State.Members.FirstOrDefault(member => member.Address.Equals(address)) is { } member
            ? NodeDirectory.NameOf(member)
            : address.ToString();
}
