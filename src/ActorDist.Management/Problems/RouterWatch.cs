using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Routing;
using Akka.Routing;

namespace ActorDist.Management.Problems;

/// <summary>Checks that a router has a routee. Without one, it drops every message.</summary>
internal sealed class RouterWatch(ActorRefWithCell router)
{
    private const int MaxListed = 10;

    private static readonly TimeSpan RecheckInterval = TimeSpan.FromSeconds(10);

    private readonly RouterConfig _config = router.Underlying.Props.RouterConfig;
    private readonly Onsets _empty = new();

    /// <summary>It stays in the past while the router has no routee.</summary>
    public DateTimeOffset NextCheck { get; private set; }

    public async Task<IEnumerable<Problem>> CheckAsync(ClusterEvent.CurrentClusterState state, DateTimeOffset now)
    {
        Routee[] routees = [.. ActorAccess.RouterOf(router)?.Routees ?? []];

        // A local broadcast group often serves as a list of subscribers, which may be empty.
        var isWorking = routees.Length == 0 ? _config is BroadcastGroup : await AnyMayExistAsync(routees, state);
        if (isWorking)
            NextCheck = now + RecheckInterval;
        if (_empty.Update(!isWorking, now) is not { } since)
            return [];
        var path = router.Path.ToStringWithoutAddress();
        if (routees.Length == 0)
            return [WithoutRoutees(path, since, state)];
        var paths = routees.Cast<ActorSelectionRoutee>().Select(routee => routee.Selection.PathString);
        var message = $"The router has no routees, because no actor was found at its paths: {List(paths)}.";
        return [new Problem(ProblemChecks.Router, path, since, message, "Correct the paths, or start the actors on the routees' nodes.")];
    }

    private static string List(IEnumerable<string> names)
    {
        var listed = string.Join(", ", names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).Take(MaxListed));
        return listed.Length == 0 ? "none" : listed;
    }

    /// <summary>One routee is enough, so a healthy router costs one message.</summary>
    private static async Task<bool> AnyMayExistAsync(Routee[] routees, ClusterEvent.CurrentClusterState state)
    {
        if (await MayExistAsync(routees[0], state))
            return true;
        var answers = await Task.WhenAll(routees.Skip(1).Select(routee => MayExistAsync(routee, state)));
        return answers.Contains(true);
    }

    /// <summary>A router watches the routees that it has references to, but never checks the paths of a group.</summary>
    private static async Task<bool> MayExistAsync(Routee routee, ClusterEvent.CurrentClusterState state)
    {
        if (routee is not ActorSelectionRoutee { Selection: var selection })
            return true;
        var address = selection.Anchor.Path.Address;
        var mayAsk = address.HasLocalScope || state.Members.Except(state.Unreachable).Any(member => member.Address.Equals(address));
        return !mayAsk || await ActorSearch.MayExistAsync(selection);
    }

    private Problem WithoutRoutees(string path, DateTimeOffset since, ClusterEvent.CurrentClusterState state)
    {
        ClusterRouterSettingsBase? settings = _config switch
        {
            ClusterRouterPool pool => pool.Settings,
            ClusterRouterGroup group => group.Settings,
            _ => null,
        };
        if (settings is null)
            return new Problem(ProblemChecks.Router, path, since, "The router has no routees.", "Check its size or its paths.");
        var member = settings.AllowLocalRoutees ? "a member" : "another member";
        var role = string.IsNullOrEmpty(settings.UseRole) ? "" : $" with the role '{settings.UseRole}'";
        var available = state.Members.Except(state.Unreachable).Where(each => each.Status is MemberStatus.Up or MemberStatus.WeaklyUp);
        return new Problem(
            ProblemChecks.Router,
            path,
            since,
            $"The router has no routees. It needs {member}{role}. Roles present: {List(available.SelectMany(each => each.Roles))}.",
            "Start such a member, or correct the router's use-role and allow-local-routees. Check that its routees do not stop.");
    }
}
