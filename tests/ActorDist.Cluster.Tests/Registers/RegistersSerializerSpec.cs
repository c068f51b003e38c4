using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Lifecycle;
using Akka.Actor;
using Akka.TestKit.Xunit;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

public sealed class RegistersSerializerSpec(ITestOutputHelper output) : TestKit("akka.loglevel=INFO", "registers", output)
{
    [Theory]
    [InlineData(-17)]
    [InlineData(long.MaxValue)]
    public void A_membership_report_keeps_the_senders_UID_the_members_to_reach_and_the_lowest_disk(long uid)
    {
        var serializer = new RegistersSerializer((ExtendedActorSystem)Sys);
        var standing = new Standing(new Member(new ReplicaId(0, 1), "n1"), "test", Configuration.None);
        var whereabouts = new Whereabouts(standing, IsMember: true, HasMajority: true, Follows: null) { LowestDisk = new ReplicaId(2, 3) };
        var sent = new Here(whereabouts with { WantsAnswer = true, MustReach = [new("akka.tcp://actordist@127.0.0.1:4053")] }, uid);

        var received = Assert.IsType<Here>(serializer.FromBinary(serializer.ToBinary(sent), serializer.Manifest(sent)));

        Assert.Equal(uid, received.Uid);
        Assert.Equal(sent.Report.MustReach, received.Report.MustReach);
        Assert.Equal(new ReplicaId(2, 3), received.Report.LowestDisk);
    }
}
