using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Remote;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

[FullTier]
public sealed class ReachabilityRepairSpec : IAsyncDisposable
{
    private readonly List<Akka.Cluster.Cluster> _nodes = [];

    public async ValueTask DisposeAsync() => await Task.WhenAll(_nodes.Select(node => node.System.Terminate()));

    [Fact]
    public async Task A_quarantined_member_is_reachable_again_after_the_removal_of_the_member_that_quarantined_it()
    {
        var (repaired, plain, observer, subject) = (Start(), Start(), Start(), Start());
        ReachabilityRepair.Start(repaired.System);
        await Eventually.HoldsAsync(() => _nodes.TrueForAll(node => node.State.Members.Count(member => member.Status == MemberStatus.Up) == 4));
        ((IRemoteActorRefProvider)observer.System.Provider).Quarantine(subject.SelfAddress, subject.SelfUniqueAddress.Uid);
        await Eventually.HoldsAsync(() => Suspects(repaired) && Suspects(plain));

        repaired.Down(observer.SelfAddress);

        await Eventually.HoldsAsync(() => repaired.State.Members.Count == 3 && plain.State.Members.Count == 3, "the observer is removed");
        await Eventually.HoldsAsync(() => !Suspects(repaired), "the quarantined member is reachable");
        Assert.True(Suspects(plain), "Akka now publishes the event itself, so ReachabilityRepair can be deleted.");

        bool Suspects(Akka.Cluster.Cluster node) => node.State.Unreachable.Contains(subject.SelfMember);
    }

    private Akka.Cluster.Cluster Start()
    {
        var node = Akka.Cluster.Cluster.Get(ActorSystem.Create("reachability", ConfigurationFactory.ParseString(
            $$"""
            akka.actor.provider = cluster
            {{TestProfile.NoResolver}}
            akka.loglevel = OFF
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
            akka.cluster { gossip-interval = 100ms, leader-actions-interval = 100ms, retry-unsuccessful-join-after = 1s }
            """)));
        _nodes.Add(node);
        node.Join(_nodes[0].SelfAddress);
        return node;
    }
}
