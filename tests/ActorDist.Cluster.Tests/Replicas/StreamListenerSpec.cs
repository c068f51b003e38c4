using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Registers.Schema;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Replicas.Streams;
using Akka.Event;
using Xunit;

namespace ActorDist.Cluster.Tests.Replicas;

public sealed class StreamListenerSpec
{
    private const int Frames = 200;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Frames_arrive_whole_and_in_order()
    {
        using var received = new BlockingCollection<Frame>();
        using var listener = Listen(received);
        using var peer = new FrameWriter(await StreamSockets.ConnectAsync(listener.EndPoint, Cancel));

        for (var i = 1; i <= Frames; i++)
            peer.Send(FrameOf(i, i * 500));

        for (var expected = 1; expected <= Frames; expected++)
        {
            Assert.True(received.TryTake(out var frame, 20_000, Cancel), $"frame {expected} did not arrive");
            Assert.Equal(expected, frame.Epoch);
            Assert.Equal(expected * 500, frame.Forwards[0].Body.Length);
        }
    }

    [Theory]
    [InlineData(new byte[] { 0, 0, 0, 0 })]
    [InlineData(new byte[] { 0xFF, 0xFF, 0xFF, 0x7F })]
    [InlineData(new byte[] { 0xFF, 0xFF, 0xFF, 0xFF })]
    [InlineData(new byte[] { 3, 0, 0, 0, 0xFF, 0xFF, 0xFF })]
    public async Task A_malformed_stream_is_closed_without_affecting_others(byte[] sent)
    {
        using var received = new BlockingCollection<Frame>();
        using var listener = Listen(received);
        using var bad = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await bad.ConnectAsync(listener.EndPoint, Cancel);
        await bad.SendAsync(sent, Cancel);
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        patience.CancelAfter(TimeSpan.FromSeconds(20));
        Assert.Equal(0, await bad.ReceiveAsync(new byte[1], patience.Token));

        using var good = new FrameWriter(await StreamSockets.ConnectAsync(listener.EndPoint, Cancel));
        good.Send(FrameOf(7, 1));
        Assert.Equal(7, received.Take(patience.Token).Epoch);
    }

    private static StreamListener Listen(BlockingCollection<Frame> received) => new(
        new IPEndPoint(IPAddress.Loopback, 0),
        connection => connection,
        frames =>
        {
            foreach (var bytes in frames)
                received.Add(Frame.Parser.ParseFrom(bytes.Span));
        },
        NoLogger.Instance);

    private static Frame FrameOf(long epoch, int bytes)
    {
        var frame = new Frame { Epoch = epoch };
        frame.Forwards.Add(new Forward { Body = ReplicaWire.Share(new byte[bytes]) });
        return frame;
    }
}
