using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Event;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Problems;

/// <summary>Finds the problems of a node's membership, shard regions, singletons and routers.</summary>
internal sealed class ClusterWatch(ActorSystem system)
{
    private const int MaxRoutersPerCheck = 500;

    private readonly Dictionary<ActorRefWithCell, RegionWatch> _regions = [];
    private readonly Dictionary<ActorRefWithCell, SingletonWatch> _singletons = [];
    private readonly Dictionary<ActorRefWithCell, RouterWatch> _routers = [];
    private readonly Onsets _notUp = new();
    private readonly Onsets _unreachable = new();
    private volatile HashSet<string>? _members;

    /// <summary>Null if this node does not search for a second cluster.</summary>
    public SplitWatch? Split { get; set; } = new(system);

    /// <summary>The first check at which the node was Up.</summary>
    public DateTimeOffset? UpSince { get; private set; }

    /// <summary>The problem of a node that is in no cluster.</summary>
    public static Problem NotJoined(ActorSystem system, DateTimeOffset since)
    {
        var advice = JoinAdvice.Of(system);
        return new Problem(ProblemChecks.Membership, Actor: "", since, advice.Reason, advice.Remedy);
    }

    /// <summary>Whether a host and port was no member at the last check. False until this node is Up. Any thread may call it.</summary>
    public bool IsStranger(string peer) => _members is { } members && !members.Contains(peer);

    /// <summary>Starts to watch an actor if it is a region, a router, or a singleton's manager or proxy.</summary>
    public void Visit(ActorRefWithCell actor)
    {
        if (actor.Underlying?.Props is not { } props)
            return;
        if (props.Type == typeof(ShardRegion))
            AddRegion(actor);
        else if (ActorAccess.RouterOf(actor) is not null)
            _routers.TryAdd(actor, new RouterWatch(actor));
        else if (SingletonWatch.Of(system, actor, props) is { } singleton)
            _singletons.TryAdd(actor, singleton);
    }

    public async Task<IEnumerable<Problem>> CheckAsync(DateTimeOffset now)
    {
        ForgetStopped(_regions);
        ForgetStopped(_singletons);
        ForgetStopped(_routers);
        if (!system.TryGetExtension<AkkaCluster>(out var cluster))
            return [];
        var state = cluster.State;
        var status = cluster.SelfMember.Status;
        var problems = Membership(state, status, now).ToList();

        // A node that is joining or leaving cannot expect its regions and singletons to work.
        if (status is not MemberStatus.Up)
            return problems;
        UpSince ??= now;
        _members = state.Members.Select(member => UnsentMessage.PeerOf(member.Address)).ToHashSet(StringComparer.Ordinal);
        if (Split is { } split)
            problems.AddRange(await split.CheckAsync(cluster, state, now));
        var routers = _routers.Values.Where(router => router.NextCheck <= now).OrderBy(router => router.NextCheck).Take(MaxRoutersPerCheck);
        var singletons = _singletons.Values.DistinctBy(singleton => singleton.Manager, StringComparer.Ordinal);
        var found = await Task.WhenAll(_regions.Values.Select(region => region.CheckAsync(now))
            .Concat(singletons.Select(singleton => singleton.CheckAsync(state, now)))
            .Concat(routers.Select(router => router.CheckAsync(state, now))));
        return problems.Concat(found.SelectMany(each => each));
    }

    private static void ForgetStopped<TWatch>(Dictionary<ActorRefWithCell, TWatch> watches)
    {
        foreach (var actor in watches.Keys.Where(actor => actor.Underlying.IsTerminated).ToList())
            watches.Remove(actor);
    }

    private void AddRegion(ActorRefWithCell region)
    {
        if (_regions.ContainsKey(region))
            return;
        if (!RegionAccess.IsBound)
            system.Log.Warning("With this version of Akka.NET, the registration and buffers of {0} cannot be checked.", region.Path);
        _regions[region] = new RegionWatch(region);
    }

    private IEnumerable<Problem> Membership(ClusterEvent.CurrentClusterState state, MemberStatus status, DateTimeOffset now)
    {
        var isJoining = status is MemberStatus.Joining or MemberStatus.WeaklyUp;
        if (_notUp.Update(isJoining || state.Members.IsEmpty, now) is { } since)
        {
            const string Remedy = "Run 'pbm cluster gossip', which says what the leader is waiting for.";
            yield return isJoining
                ? new Problem(ProblemChecks.Membership, Actor: "", since, $"The node is {status}, and does not become Up.", Remedy)
                : NotJoined(system, since);
        }

        // The failure detector has already waited, so these need no grace period.
        var lost = state.Unreachable.Where(member => member.Status is not (MemberStatus.Exiting or MemberStatus.Down));
        _unreachable.Update(lost.Select(MemberNames.Of), now);
        if (_unreachable.Current.Count == 0)
            yield break;
        var names = string.Join(", ", _unreachable.Current.Keys.Order(StringComparer.Ordinal));
        yield return new Problem(
            ProblemChecks.Membership,
            Actor: "",
            _unreachable.Current.Values.Min(),
            $"Unreachable members: {names}.",
            "Check their processes and the network. Their shards and singletons move only after they are downed.")
        {
            Subject = names,
        };
    }
}
