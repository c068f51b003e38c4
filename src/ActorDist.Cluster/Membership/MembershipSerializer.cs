using System.Runtime.Serialization;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Cluster.Membership.Latency;
using ActorDist.Cluster.Serialization;
using ActorDist.Core.Membership;
using Akka.Actor;

namespace ActorDist.Cluster.Membership;

/// <summary>Serializes the messages defined in <c>membership.proto</c>.</summary>
internal sealed class MembershipSerializer : ProtobufSerializer
{
    /// <summary>Created by Akka.</summary>
    public MembershipSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("nd", Schema.NodeDescription.Parser, Encode, Decode);
        Bind("gr", Schema.Greeting.Parser, Encode, Decode);
        Bind("ev", Schema.EvidenceVote.Parser, Encode, Decode);
        Bind<EvidenceMessages.AreYouThere, Schema.AreYouThere>(
            "ea",
            Schema.AreYouThere.Parser,
            asked => new Schema.AreYouThere { Member = Encode(asked.Member), Round = asked.Round },
            asked => new EvidenceMessages.AreYouThere(Decode(asked.Member), asked.Round));
        Bind<EvidenceMessages.HereIAm, Schema.HereIAm>(
            "eh",
            Schema.HereIAm.Parser,
            here => new Schema.HereIAm { Member = Encode(here.Member), Round = here.Round, HasExited = here.HasExited },
            here => new EvidenceMessages.HereIAm(Decode(here.Member), here.Round) { HasExited = here.HasExited });
        Bind<EvidenceMessages.Decision, Schema.EvidenceDecision>(
            "ed",
            Schema.EvidenceDecision.Parser,
            decision => new Schema.EvidenceDecision { By = Encode(decision.By), About = Encode(decision.About) },
            decision => new EvidenceMessages.Decision(Decode(decision.By), Decode(decision.About)));
        Bind<LatencyActor.Ping, Schema.LatencyPing>(
            "li",
            Schema.LatencyPing.Parser,
            ping => new Schema.LatencyPing { SentAt = ping.SentAt, HasOperations = ping.HasOperations },
            ping => new LatencyActor.Ping(ping.SentAt, ping.HasOperations));
        Bind<LatencyActor.Pong, Schema.LatencyPong>(
            "lo",
            Schema.LatencyPong.Parser,
            pong => new Schema.LatencyPong { SentAt = pong.SentAt, SyncMs = pong.SyncMs, FindsYouSlow = pong.FindsYouSlow },
            pong => new LatencyActor.Pong(pong.SentAt, pong.SyncMs, pong.FindsYouSlow));
    }

    /// <inheritdoc />
    public override int Identifier => 1701;

    private static Schema.NodeDescription Encode(NodeDescription node) => new()
    {
        Name = node.Name,
        Address = node.Address,
        Http = node.Http,
        Http2 = node.Http2,
        Pbm = node.Pbm,
        DiskId = node.DiskId,
        Incarnation = node.Incarnation,
        Stream = node.Stream,
        TlsStreamPort = node.TlsStreamPort,
        Uid = node.Uid,
        Hello = node.Hello,
        RegisterFormat = node.RegisterFormat,
        NewestWire = node.NewestWire,
        OldestWire = node.OldestWire,
        Scheme = node.Scheme,
        SharedSettings = node.SharedSettings,
        UnquotesKeys = node.UnquotesKeys,
        ClusterId = node.ClusterId,
    };

    private static NodeDescription Decode(Schema.NodeDescription node) =>
        new(node.Name, node.Address, node.Http, node.Http2, node.Pbm, node.DiskId, node.Incarnation)
        {
            Stream = node.Stream,
            TlsStreamPort = node.TlsStreamPort,
            Uid = node.Uid,
            Hello = node.Hello,
            RegisterFormat = node.RegisterFormat,
            NewestWire = node.NewestWire,
            OldestWire = node.OldestWire,
            Scheme = node.Scheme.Length > 0 ? node.Scheme : "http",
            SharedSettings = node.SharedSettings,
            UnquotesKeys = node.UnquotesKeys,
            ClusterId = node.ClusterId,
        };

    private static Schema.Greeting Encode(Greeting greeting) => new()
    {
        Node = Encode(greeting.Node),
        IsAnswer = greeting.IsAnswer,
        IsVoting = greeting.IsVoting,
        Members = { greeting.Members },
        Reaches = { greeting.Reaches },
    };

    private static Greeting Decode(Schema.Greeting greeting)
    {
        var node = greeting.Node ?? throw new SerializationException("A greeting names no node.");
        return new Greeting(Decode(node), greeting.IsAnswer, greeting.IsVoting, [.. greeting.Members], [.. greeting.Reaches]);
    }

    private static Schema.MemberKey Encode(MemberKey key) => new() { Address = key.Address, Uid = key.Uid };

    private static MemberKey Decode(Schema.MemberKey? key) =>
        key is null ? throw new SerializationException("A message of the evidence names no member.") : new(key.Address, key.Uid);

    private static Schema.EvidenceVote Encode(EvidenceMessages.Vote vote) => new()
    {
        From = Encode(vote.From),
        About = Encode(vote.About),
        Finding = vote.Finding switch
        {
            Finding.Refused => Schema.EvidenceVote.Types.Finding.Refused,
            Finding.Open => Schema.EvidenceVote.Types.Finding.Open,
            _ => Schema.EvidenceVote.Types.Finding.Alive,
        },
    };

    private static EvidenceMessages.Vote Decode(Schema.EvidenceVote vote) => new(
        Decode(vote.From),
        Decode(vote.About),
        vote.Finding switch
        {
            Schema.EvidenceVote.Types.Finding.Refused => Finding.Refused,
            Schema.EvidenceVote.Types.Finding.Open => Finding.Open,
            Schema.EvidenceVote.Types.Finding.Alive => Finding.Alive,
            var other => throw new SerializationException($"There is no finding {(int)other}."),
        });
}
