using ActorDist.Cluster.Registers.Channel;
using ActorDist.Core.Consensus;
using Google.Protobuf;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using Schema = ActorDist.Cluster.Registers.Schema;

namespace ActorDist.Cluster.Tests.Registers.Channel;

/// <summary>These fields only speed up reads, so no other test would notice if the codec dropped them.</summary>
public sealed class FrameCodecTests
{
    private static readonly RegisterKey Key = new("register/x");
    private static readonly Ballot Known = new(4, new ReplicaId(1, 2), 3);

    [Fact]
    public void The_optional_ballot_of_a_read_request_survives_encoding()
    {
        var read = new Read(Key, 7, Known) { Enough = Known.Next() };
        Assert.Equal(read, Arrived(read));
    }

    [Fact]
    public void A_read_reply_with_a_chosen_state_survives_encoding()
    {
        var sample = new ChosenSample(Key, 7, Known, "state"u8.ToArray());
        var arrived = Assert.IsType<ChosenSample>(Arrived(sample));
        Assert.Equal(sample, arrived with { State = sample.State });
        Assert.Equal(sample.State.Span, arrived.State.Span);
    }

    private static Message Arrived(Message sent) => FrameCodec.Decode(Schema.Message.Parser.ParseFrom(FrameCodec.Encode(sent).ToByteArray()));
}
