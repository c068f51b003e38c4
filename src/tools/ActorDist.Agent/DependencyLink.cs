using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Harness.Applications;

namespace ActorDist.Agent;

/// <summary>
/// One node's TCP proxy to a dependency. It runs in the node's process, so a kill or a pause affects the connections as it would affect
/// direct ones. A cut is silent: the connections stay open, and nothing arrives.
/// </summary>
internal sealed class DependencyLink
{
    private const string ChannelName = "tcp";
    private const int MaxConnections = 1000;
    private const int ChunkBytes = 16 * 1024;

    /// <summary>Like a TCP window, it limits the bytes that a connection has in flight.</summary>
    private const int MaxWaitingChunks = 16;

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(60);

    private readonly AppDependency _dependency;
    private readonly LinkDirection _requests;
    private readonly LinkDirection _replies;
    private readonly SemaphoreSlim _freeConnections = new(MaxConnections);
    private int _isFailing;

    private DependencyLink(AppDependency dependency, NodeFaults faults)
    {
        _dependency = dependency;
        var flow = faults.Flow(dependency.Name, ChannelName);
        _requests = new LinkDirection(faults, () => flow.Rule.Rule, flow.Sent);
        _replies = new LinkDirection(faults, () => flow.IncomingRule, flow.Received);
    }

    /// <summary>Listens until the process ends.</summary>
    public static void Start(AppDependency dependency, int port, NodeFaults faults)
    {
        var listener = new TcpListener(IPAddress.Loopback, port);
        listener.Start();
        _ = new DependencyLink(dependency, faults).AcceptAsync(listener);
    }

    private async Task AcceptAsync(TcpListener listener)
    {
        while (true)
        {
            await _freeConnections.WaitAsync(CancellationToken.None);
            try
            {
                _ = ServeAsync(await listener.AcceptSocketAsync(CancellationToken.None));
            }
            catch (SocketException e) when (e.SocketErrorCode is SocketError.ConnectionAborted or SocketError.ConnectionReset)
            {
                // The client gave up before it was accepted.
                _freeConnections.Release();
            }
            catch (SocketException e)
            {
                await Console.Error.WriteLineAsync($"The link to {_dependency} accepts no more connections: {e.Message}");
                return;
            }
        }
    }

    private async Task ServeAsync(Socket accepted)
    {
        using var client = accepted;
        using var broken = new CancellationTokenSource();
        try
        {
            using var server = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            client.NoDelay = true;
            await ConnectAsync(server);
            await Task.WhenAll(ForwardAsync(client, server, _requests, broken), ForwardAsync(server, client, _replies, broken));
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            // One end has failed. The client learns of that from a reset.
            client.Close(timeout: 0);
        }
        finally
        {
            _freeConnections.Release();
        }
    }

    /// <summary>The handshake needs both directions.</summary>
    private async Task ConnectAsync(Socket server)
    {
        using var timeout = new CancellationTokenSource(ConnectTimeout);
        await _requests.PassAsync(0, _requests.Schedule(0), timeout.Token);
        await _replies.PassAsync(0, _replies.Schedule(0), timeout.Token);
        try
        {
            await server.ConnectAsync(_dependency.Host.Trim('[', ']'), _dependency.Port, timeout.Token);
            Volatile.Write(ref _isFailing, 0);
        }
        catch (SocketException e)
        {
            // The application's own error names only the link's address.
            if (Interlocked.Exchange(ref _isFailing, 1) == 0)
                await Console.Error.WriteLineAsync($"{AgentSettings.UnreachableLine} {_dependency}: {e.Message}");
            throw;
        }
    }

    /// <summary>It reads ahead, so that the delays of consecutive chunks overlap. An empty chunk ends the stream.</summary>
    private static Task ForwardAsync(Socket from, Socket to, LinkDirection direction, CancellationTokenSource broken)
    {
        var chunks = Channel.CreateBounded<Chunk>(MaxWaitingChunks);
        return Task.WhenAll(ReadAsync(), WriteAsync());

        async Task ReadAsync()
        {
            var buffer = new byte[ChunkBytes];
            int count;
            do
            {
                count = await ReceiveAsync(from, buffer, broken.Token);
                await chunks.Writer.WriteAsync(new Chunk(buffer[..count], direction.Schedule(count)), broken.Token);
            }
            while (count > 0);
        }

        async Task WriteAsync()
        {
            try
            {
                while (true)
                {
                    var chunk = await chunks.Reader.ReadAsync(broken.Token);
                    await direction.PassAsync(chunk.Bytes.Length, chunk.Due, broken.Token);
                    if (chunk.Bytes.Length == 0)
                        break;
                    await to.SendAsync(chunk.Bytes, broken.Token);
                }

                to.Shutdown(SocketShutdown.Send);
            }
            catch (SocketException)
            {
                await broken.CancelAsync();
                throw;
            }
        }
    }

    /// <summary>A reset ends the stream too. The other end must not learn of it across a cut.</summary>
    private static async Task<int> ReceiveAsync(Socket socket, byte[] buffer, CancellationToken cancellation)
    {
        try
        {
            return await socket.ReceiveAsync(buffer, cancellation);
        }
        catch (SocketException)
        {
            return 0;
        }
    }

    private sealed record Chunk(byte[] Bytes, TimeSpan Due);
}
