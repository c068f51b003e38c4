using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Connections;

namespace ActorDist.Node.Hosting;

/// <summary>
/// The listening sockets for HTTP and pbm. They belong to the process and are lent to one server at a time, so they stay open during a
/// return. A connection that arrives between two servers waits in the kernel's queue.
/// </summary>
internal sealed class ClientPorts : IAsyncDisposable
{
    /// <summary>Never started. Kestrel's socket transport gets its buffer pool only from a host, and the node's own hosts end.</summary>
    private readonly WebApplication _transportHost = BuildTransportHost();

    /// <summary>By the order in which every server binds them. Their addresses may be equal, because port 0 stands for any.</summary>
    private readonly ConcurrentDictionary<int, IConnectionListener> _open = new();

    private readonly List<IConnectionListener> _all = [];

    /// <summary>The transport for one server.</summary>
    /// <param name="beforeBind">Ends the server that has the ports, if there is one.</param>
    /// <param name="keepsOpen">Asked when the server stops. If no other will follow, the ports close at once.</param>
    public IConnectionListenerFactory Lend(Func<Task> beforeBind, Func<bool> keepsOpen) => new Transport(this, beforeBind, keepsOpen);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var listener in _all)
            await listener.DisposeAsync();
        await _transportHost.DisposeAsync();
    }

    private static WebApplication BuildTransportHost()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = "actordist" });
        builder.WebHost.UseKestrelCore();
        builder.Services.AddSingleton<IMemoryPoolFactory<byte>, SocketBuffers>();
        StopSignals.RemoveHostHandler(builder.Services);
        return builder.Build();
    }

    private sealed class Transport(ClientPorts ports, Func<Task> beforeBind, Func<bool> keepsOpen) : IConnectionListenerFactory
    {
        private int _bound;

        public async ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
        {
            await beforeBind();
            var place = _bound++;
            if (!ports._open.TryGetValue(place, out var listener))
            {
                var sockets = ports._transportHost.Services.GetRequiredService<IConnectionListenerFactory>();
                listener = await sockets.BindAsync(endpoint, cancellationToken);
                ports._open[place] = listener;
                ports._all.Add(listener);
            }

            return new Loan(listener, ReleaseAsync);

            async Task ReleaseAsync()
            {
                // A server may follow after all, if the disk runs full while the node stops. It then opens the port again.
                if (!keepsOpen() && ports._open.TryRemove(place, out var closed))
                    await closed.UnbindAsync(CancellationToken.None);
            }
        }
    }

    private sealed class Loan(IConnectionListener listener, Func<Task> release) : IConnectionListener
    {
        private readonly CancellationTokenSource _ended = new();

        public EndPoint EndPoint => listener.EndPoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            try
            {
                return await listener.AcceptAsync(_ended.Token);
            }
            catch (OperationCanceledException) when (_ended.IsCancellationRequested)
            {
                // Null tells Kestrel that the listener has stopped.
                return null;
            }
        }

        public async ValueTask UnbindAsync(CancellationToken cancellationToken = default)
        {
            await _ended.CancelAsync();
            await release();
        }

        public ValueTask DisposeAsync()
        {
            _ended.Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
