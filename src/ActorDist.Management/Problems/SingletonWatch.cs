using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Tools.Singleton;

namespace ActorDist.Management.Problems;

/// <summary>Checks that a singleton exists where Akka must run it: on the oldest member with its role.</summary>
internal sealed class SingletonWatch(ActorSystem system, string manager, string name, string? role)
{
    private static readonly TimeSpan RecheckInterval = TimeSpan.FromSeconds(10);

    private readonly Onsets _missing = new();
    private DateTimeOffset _nextCheck;

    public string Manager => manager;

    /// <summary>Null unless the actor is the manager or a proxy of one of the application's singletons.</summary>
    public static SingletonWatch? Of(ActorSystem system, IActorRef actor, Props props)
    {
        // A shard coordinator is a singleton too, but its regions report it.
        if (props.Type == typeof(ClusterSingletonManager) && actor.Path.Elements[0] is "user"
            && props.Arguments.OfType<ClusterSingletonManagerSettings>().FirstOrDefault() is { } settings)
        {
            return new SingletonWatch(system, actor.Path.ToStringWithoutAddress(), settings.SingletonName, settings.Role);
        }

        if (props.Type == typeof(ClusterSingletonProxy) && props.Arguments is [string path, ClusterSingletonProxySettings proxy])
            return new SingletonWatch(system, $"/{path.Trim('/')}", proxy.SingletonName, proxy.Role);
        return null;
    }

    public async Task<IEnumerable<Problem>> CheckAsync(ClusterEvent.CurrentClusterState state, DateTimeOffset now)
    {
        if (now < _nextCheck)
            return [];
        var hosts = PossibleHosts(state);
        var answers = await Task.WhenAll(hosts.Where(host => !state.Unreachable.Contains(host)).Select(MayRunOnAsync));
        var isMissing = !answers.Contains(true);
        if (!isMissing)
            _nextCheck = now + RecheckInterval;
        if (_missing.Update(isMissing, now) is not { } since)
            return [];

        if (hosts.Count == 0)
        {
            var message = $"The singleton is not running, because no member with the role '{role}' is up.";
            return [new Problem(ProblemChecks.Singleton, manager, since, message, "Start such a member, or correct the role.")];
        }

        var oldest = hosts[^1].Address;
        return
        [
            new Problem(
                ProblemChecks.Singleton,
                manager,
                since,
                $"The singleton was not found on {oldest.Host}:{oldest.Port}, the oldest member that may run it.",
                "Check that this member is reachable and starts the singleton's manager, and that the singleton has its lease. "
                    + "Akka does not start a singleton again after it has stopped."),
        ];
    }

    /// <summary>The oldest member that is Up, preceded by older ones that have not handed over yet.</summary>
    private List<Member> PossibleHosts(ClusterEvent.CurrentClusterState state)
    {
        var members = state.Members
            .Where(member => member.Status is MemberStatus.Up or MemberStatus.Leaving or MemberStatus.Exiting)
            .Where(member => string.IsNullOrEmpty(role) || member.HasRole(role))
            .Order(Member.AgeOrdering).ToList();
        var firstUp = members.FindIndex(member => member.Status is MemberStatus.Up);
        return firstUp < 0 ? members : members.GetRange(0, firstUp + 1);
    }

    private Task<bool> MayRunOnAsync(Member host) => ActorSearch.MayExistAsync(system.ActorSelection($"{host.Address}{manager}/{name}"));
}
