using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Problems;

/// <summary>
/// Finds a second cluster among the seed nodes or contact points. The probes run between checks, so that a silent address delays none.
/// While all seeds are members, it sends nothing.
/// </summary>
internal sealed class SplitWatch(ActorSystem system)
{
    private const int MaxListed = 10;

    private static readonly TimeSpan SeedInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan DiscoveryInterval = TimeSpan.FromSeconds(9);

    /// <summary>A node that joins or leaves is briefly in a cluster that does not list it here.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(9);

    /// <summary>One lost probe does not clear the problem.</summary>
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(11);

    private readonly Dictionary<Address, Sighting> _outsiders = [];
    private ContactPointProbe? _contactPoints;
    private Task<Address[]>? _round;
    private DateTimeOffset _nextRound;

    public SeedProbe Seeds { get; } = new(system);

    public async Task<IEnumerable<Problem>> CheckAsync(AkkaCluster cluster, ClusterEvent.CurrentClusterState state, DateTimeOffset now)
    {
        if (_round is { IsCompleted: true } finished)
        {
            _round = null;
            Record(await finished, now);
        }

        var members = state.Members.Select(member => member.Address).ToHashSet();
        foreach (var member in members)
            _outsiders.Remove(member);
        if (_round is null && now >= _nextRound)
            _round = StartRound(cluster, members, isLeader: cluster.SelfAddress.Equals(state.Leader), now);

        var lasting = _outsiders.Where(outsider => outsider.Value.IsLasting).ToList();
        if (lasting.Count == 0)
            return [];
        var others = List(lasting.Select(outsider => outsider.Key));
        return
        [
            new Problem(
                ProblemChecks.Split,
                Actor: "",
                lasting.Min(outsider => outsider.Value.First),
                $"A second cluster runs on {others}. This node's cluster has {List(members)}. Both may run the same entities.",
                "Stop all nodes of one cluster, and start them again while they can reach the other. Akka does not merge clusters."),
        ];
    }

    private static string List(IEnumerable<Address> addresses)
    {
        var names = addresses.Select(MemberNames.FromAddress).Order(StringComparer.Ordinal).ToList();
        var listed = string.Join(", ", names.Take(MaxListed));
        return names.Count > MaxListed ? $"{listed} and {names.Count - MaxListed} more" : listed;
    }

    private Task<Address[]> StartRound(AkkaCluster cluster, HashSet<Address> members, bool isLeader, DateTimeOffset now)
    {
        if (cluster.Settings.SeedNodes is { IsEmpty: false } seeds)
        {
            _nextRound = now + SeedInterval;
            return Seeds.FindOutsidersAsync(seeds, members);
        }

        // Each lookup may call a service such as the Kubernetes API, so only one member of a cluster makes them.
        _nextRound = now + DiscoveryInterval;
        if (!isLeader)
            return Task.FromResult<Address[]>([]);
        _contactPoints ??= ContactPointProbe.Of(system);
        return _contactPoints?.FindOutsidersAsync(members) ?? Task.FromResult<Address[]>([]);
    }

    private void Record(Address[] found, DateTimeOffset now)
    {
        foreach (var (address, sighting) in _outsiders)
        {
            var hasGone = !found.Contains(address) && (!sighting.IsLasting || now - sighting.Last > MaxSilence);
            if (hasGone)
                _outsiders.Remove(address);
        }

        foreach (var address in found)
            _outsiders[address] = new Sighting(_outsiders.GetValueOrDefault(address)?.First ?? now, now);
    }

    private sealed record Sighting(DateTimeOffset First, DateTimeOffset Last)
    {
        public bool IsLasting => Last - First >= Grace;
    }
}
