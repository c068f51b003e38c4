using System.Net;
using System.Net.Sockets;
using ActorDist.Core.Membership;
using Akka.Event;

namespace ActorDist.Cluster.Membership.Evidence;

/// <summary>
/// Sends this node's identity to any client that connects. The kernel closes the port however the process exits, so a refused connection
/// indicates a crash.
/// </summary>
/// <remarks>
/// Akka's remoting port cannot serve this purpose: it sends nothing to unknown clients, so another process on that port would look the
/// same. The listener has a dedicated thread, because the others may be busy.
/// </remarks>
internal sealed class HelloListener : IDisposable
{
    /// <summary>The delay after a failed accept, for example if file descriptors run out. The port stays open.</summary>
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);

    private readonly ManualResetEventSlim _closing = new();
    private readonly Socket _listener;
    private readonly byte[] _hello;
    private readonly ILoggingAdapter _log;

    /// <summary>Starts listening. Port 0 selects a free port.</summary>
    /// <exception cref="SocketException">The port is in use.</exception>
    public HelloListener(IPEndPoint endPoint, MemberKey self, ILoggingAdapter log)
    {
        _hello = HelloText.Encode(self);
        _log = log;
        _listener = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        if (endPoint.Address.Equals(IPAddress.IPv6Any))
            _listener.DualMode = true;
        _listener.Bind(endPoint);
        _listener.Listen();
        EndPoint = (IPEndPoint)_listener.LocalEndPoint!;
        new Thread(Accept) { IsBackground = true, Name = "hello" }.Start();
    }

    /// <summary>The bound address.</summary>
    public IPEndPoint EndPoint { get; }

    /// <inheritdoc />
    public void Dispose()
    {
        _closing.Set();
        _listener.Dispose();
    }

    private void Accept()
    {
        while (!_closing.IsSet)
        {
            try
            {
                // A client cannot block this thread, because nothing is read and the reply fits in a new connection's send buffer.
                using var connection = _listener.Accept();
                connection.Send(_hello);
                connection.Shutdown(SocketShutdown.Send);
            }
            catch (SocketException e)
            {
                if (_closing.IsSet)
                    return;
                _log.Debug("Cannot answer a crash probe at {EndPoint}: {Error}", EndPoint, e.Message);
                _closing.Wait(RetryPause);
            }
            catch (ObjectDisposedException)
            {
                return;
            }
        }
    }
}
