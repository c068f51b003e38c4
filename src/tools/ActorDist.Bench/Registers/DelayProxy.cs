using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace ActorDist.Bench.Registers;

/// <summary>
/// Forwards a loopback port and delays each direction by half a round trip. It works the same for ActorDist and etcd, and needs neither
/// root nor the kernel's netem module.
/// </summary>
internal sealed class DelayProxy : IDisposable
{
    private const int MaxChunks = 1024;

    private readonly CancellationTokenSource _closing = new();
    private readonly TcpListener _listener;
    private readonly IPEndPoint _target;
    private readonly TimeSpan _delay;

    /// <summary>Listens on <paramref name="listen"/> and forwards to <paramref name="targetPort"/> of 127.0.0.1.</summary>
    public DelayProxy(IPEndPoint listen, int targetPort, TimeSpan roundTrip)
    {
        (_listener, _target, _delay) = (new TcpListener(listen), new IPEndPoint(IPAddress.Loopback, targetPort), roundTrip / 2);
        _listener.Start();
        var closing = _closing.Token;
        Start(() =>
        {
            while (!closing.IsCancellationRequested)
            {
                var client = _listener.AcceptSocket();
                Start(() => Serve(client, closing));
            }
        });
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _closing.Cancel();
        _listener.Dispose();
        _closing.Dispose();
    }

    /// <summary>Uses dedicated threads, because the thread pool and its timers would add up to 4 ms.</summary>
    private static Thread Start(Action work)
    {
        var thread = new Thread(() => UntilClosed(work)) { IsBackground = true, Name = "delay-proxy" };
        thread.Start();
        return thread;
    }

    private static void UntilClosed(Action work)
    {
        try
        {
            work();
        }
        catch (Exception e) when (e is SocketException or InvalidOperationException)
        {
            // One end or the proxy has closed. The other end sees its connection close too.
        }
    }

    /// <summary>Thread.Sleep has whole milliseconds only.</summary>
    [DllImport("libc", EntryPoint = "usleep")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SleepMicroseconds(uint microseconds);

    private void Serve(Socket accepted, CancellationToken closing)
    {
        using var client = accepted;
        using var server = new Socket(_target.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        using var stop = closing.Register(client.Dispose);
        client.NoDelay = server.NoDelay = true;
        server.Connect(_target);
        var replies = Start(() => Forward(server, client));
        Forward(client, server);
        replies.Join();
    }

    private void Forward(Socket from, Socket to)
    {
        using var chunks = new BlockingCollection<(long ReadAt, byte[] Bytes)>(MaxChunks);
        var reader = Start(() =>
        {
            UntilClosed(() =>
            {
                var buffer = new byte[64 * 1024];
                while (from.Receive(buffer) is > 0 and var count)
                    chunks.Add((Stopwatch.GetTimestamp(), buffer[..count]), CancellationToken.None);
            });
            chunks.CompleteAdding();
        });
        foreach (var (readAt, bytes) in chunks.GetConsumingEnumerable(CancellationToken.None))
        {
            while ((_delay - Stopwatch.GetElapsedTime(readAt)).TotalMicroseconds is > 0 and var left)
                _ = SleepMicroseconds((uint)left);
            UntilClosed(() => to.Send(bytes));
        }

        reader.Join();
        to.Dispose();
    }
}
