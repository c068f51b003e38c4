using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using Xunit;
using Wire = ActorDist.Cluster.Registers.Schema;

namespace ActorDist.Cluster.Tests.Registers.Replication;

public sealed class OutgoingFramesTests : IReplicaChannel
{
    private static readonly ReplicaId Self = new(0, 1);
    private static readonly ReplicaId Other = new(0, 2);
    private readonly List<Wire.Frame> _sent = [];
    private readonly OutgoingFrames _frames;

    public OutgoingFramesTests() => _frames = new OutgoingFrames(Self, this);

    [Fact]
    public void Deferred_messages_are_sent_together_when_the_first_is_due()
    {
        Add(1, mayWait: true);
        _frames.Flush(100);
        Add(2, mayWait: true);
        _frames.Flush(104);
        Assert.Empty(_sent);
        Assert.Equal(105, _frames.NextWake);

        _frames.Flush(105);

        Assert.Equal([1, 2], Assert.Single(_sent).Messages.Select(message => message.Installed));
        Assert.Equal(long.MaxValue, _frames.NextWake);
    }

    [Fact]
    public void An_urgent_message_does_not_overtake_deferred_ones()
    {
        Add(1, mayWait: true);
        _frames.Flush(100);
        Add(2, mayWait: false);
        Add(3, mayWait: true);
        _frames.Flush(100);

        Assert.Equal([1, 2, 3], Assert.Single(_sent).Messages.Select(message => message.Installed));
    }

    [Fact]
    public void A_frame_combines_forwards_and_messages_but_never_two_epochs()
    {
        _frames.Add(Other, new Wire.Forward());
        Add(1, mayWait: true, epoch: 7);
        Add(2, mayWait: false, epoch: 8);
        _frames.Flush(100);

        Assert.Equal([(7L, 1, 1), (8L, 0, 1)], _sent.Select(frame => (frame.Epoch, frame.Forwards.Count, frame.Messages.Count)));
    }

    void IReplicaChannel.Send(ReplicaId to, Wire.Frame frame) => _sent.Add(frame);

    private void Add(long number, bool mayWait, long epoch = 1) =>
        _frames.Add(new Envelope(Self, Other, "", epoch, new RegisterProtocol.Installed(number)) { MayWait = mayWait });
}
