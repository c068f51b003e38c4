using Akka.Actor;
using Akka.Cluster;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Mutants.Membership;

/// <summary>Broken: after a start-up delay, this node downs any member that it suspects, without consulting the others.</summary>
internal sealed class PrematureRemoval(ActorSystem system, Func<ActorSystem, Member, Task<bool>> isDead) : BackgroundService
{
    private static readonly TimeSpan Formation = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Late = TimeSpan.FromMilliseconds(50);

    /// <summary>Suspects any unreachable member, whether it has crashed or is only partitioned.</summary>
    public static Task<bool> IsUnreachable(ActorSystem system, Member member) =>
        Task.FromResult(Akka.Cluster.Cluster.Get(system).State.Unreachable.Contains(member));

    /// <summary>Suspects a member that takes over 50 ms to reply, as a busy machine sometimes does.</summary>
    public static async Task<bool> IsLate(ActorSystem system, Member member)
    {
        try
        {
            await system.ActorSelection(new RootActorPath(member.Address) / "user").Ask<ActorIdentity>(new Identify(messageId: null), Late);
            return false;
        }
        catch (AskTimeoutException)
        {
            return true;
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        await Task.Delay(Formation, stoppingToken);
        while (true)
        {
            foreach (var member in cluster.State.Members.Where(member => member.Status == MemberStatus.Up && !member.Address.Equals(cluster.SelfAddress)))
            {
                if (await isDead(system, member))
                    cluster.Down(member.Address);
            }

            await Task.Delay(Interval, stoppingToken);
        }
    }
}
