using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.Registers.Schema;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Replicas.Streams;
using Xunit;

namespace ActorDist.Cluster.Tests.Replicas;

/// <summary>A replica stream to a local socket. The test decides when the socket is read.</summary>
public sealed class PeerStreamSpec : IDisposable
{
    private static readonly byte[] Megabyte = [.. Enumerable.Range(0, 1_000_000).Select(i => (byte)(i % 251))];
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<string?> _reports = new();
    private readonly PeerStream _peer;

    public PeerStreamSpec()
    {
        _listener.Start();
        _peer = new PeerStream(token => StreamSockets.ConnectAsync(_listener.LocalEndpoint, token), Eventually.Patience, _reports.Enqueue);
    }

    public void Dispose()
    {
        _peer.Dispose();
        _listener.Dispose();
    }

    [Fact]
    public async Task The_first_frame_and_buffered_frames_arrive_without_a_later_send()
    {
        await Eventually.HoldsAsync(() => _peer.IsConnected);
        Send(1);
        using var connection = await AcceptAsync();
        Assert.Equal(1, await ReadAsync(connection));

        for (var number = 2; number <= 25; number++)
            Send(number);

        for (var number = 2; number <= 25; number++)
            Assert.Equal(number, await ReadAsync(connection));
    }

    [Fact]
    public async Task A_full_send_buffer_drops_whole_frames_and_later_ones_still_arrive()
    {
        const int Many = 200, Later = 1000, Kept = FrameWriter.MaxWaiting / FrameLength.Max;
        await Eventually.HoldsAsync(() => _peer.IsConnected);
        for (var number = 1; number <= Many; number++)
            Send(number);
        using var connection = await AcceptAsync();

        List<long> arrived = [];
        while (!arrived.Contains(Later))
        {
            arrived.Add(await ReadAsync(connection));
            Send(Later);
        }

        Assert.Equal(Kept, arrived[Kept - 1]);
        Assert.InRange(arrived.Count, Kept, Many / 2);
    }

    [Fact]
    public async Task After_a_disconnect_within_a_frame_the_next_connection_starts_with_a_whole_frame()
    {
        await Eventually.HoldsAsync(() => _peer.IsConnected);
        for (var number = 1; number <= 25; number++)
            Send(number);
        (await AcceptAsync()).Dispose();

        await Eventually.HoldsAsync(() => _reports.ToArray() is [null, not null, null]);
        Send(26);

        using var next = await AcceptAsync();
        Assert.Equal(26, await ReadAsync(next));
    }

    private static async Task<long> ReadAsync(TcpClient connection)
    {
        using var patience = new CancellationTokenSource(Eventually.Patience);
        var bytes = new byte[FrameLength.Size];
        await connection.GetStream().ReadExactlyAsync(bytes, patience.Token);
        bytes = new byte[FrameLength.Read(bytes)];
        await connection.GetStream().ReadExactlyAsync(bytes, patience.Token);
        var frame = Frame.Parser.ParseFrom(bytes);
        Assert.True(frame.Passenger.Span.SequenceEqual(Megabyte));
        return frame.Epoch;
    }

    private Task<TcpClient> AcceptAsync() => _listener.AcceptTcpClientAsync().WaitAsync(Eventually.Patience, TestContext.Current.CancellationToken);

    private void Send(long number) => _peer.Send(new Frame { Epoch = number, Passenger = ReplicaWire.Share(Megabyte) });
}
