using System.Runtime.Serialization;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Cluster.Membership.Latency;
using ActorDist.Core.Membership;
using Akka.Actor;
using Akka.TestKit.Xunit;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class MembershipSerializerSpec(ITestOutputHelper output) : TestKit("akka.loglevel=INFO", "membership", output)
{
    private static readonly MemberKey One = new("akka.tcp://actordist@127.0.0.1:4053", -17);
    private static readonly MemberKey Other = new("akka.tcp://actordist@127.0.0.1:4054", 2_000_000_000);

    public static TheoryData<object> Messages =>
    [
        new NodeDescription("n1", One.Address, "127.0.0.1:8081", "127.0.0.1:9081", "127.0.0.1:9110", "disk", 3)
        {
            Stream = "127.0.0.1:5000",
            TlsStreamPort = 4055,
            Uid = One.Uid,
            Hello = "127.0.0.1:5001",
            ClusterId = "shop",
        },
        new EvidenceMessages.Vote(One, Other, Finding.Refused),
        new EvidenceMessages.Vote(One, Other, Finding.Open),
        new EvidenceMessages.Vote(One, Other, Finding.Alive),
        new EvidenceMessages.AreYouThere(One, 4),
        new EvidenceMessages.HereIAm(One, 4),
        new EvidenceMessages.HereIAm(One, 0) { HasExited = true },
        new EvidenceMessages.Decision(One, Other),
        new LatencyActor.Ping(SentAt: 17, HasOperations: true),
        new LatencyActor.Pong(SentAt: 17, SyncMs: 400, FindsYouSlow: true),
    ];

    [Fact]
    public void A_node_without_HTTP_can_be_logged() => Assert.Equal(
        "n1 at akka://app, incarnation 2", $"{new NodeDescription("n1", "akka://app", Http: "", Http2: "", Pbm: "", "disk", Incarnation: 2)}");

    [Theory]
    [MemberData(nameof(Messages))]
    public void Every_message_survives_serialization(object message)
    {
        var serializer = new MembershipSerializer((ExtendedActorSystem)Sys);

        Assert.Equal(message, serializer.FromBinary(serializer.ToBinary(message), serializer.Manifest(message)));
    }

    [Theory]
    [InlineData("ev")]
    [InlineData("ea")]
    [InlineData("eh")]
    [InlineData("ed")]
    public void Should_refuse_a_message_that_names_no_member(string manifest) => Assert.Throws<SerializationException>(
        () => new MembershipSerializer((ExtendedActorSystem)Sys).FromBinary([], manifest));
}
