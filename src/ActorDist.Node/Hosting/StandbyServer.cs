using ActorDist.Node.Configuration;
using ActorDist.Node.Gates;
using ActorDist.Node.Http;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace ActorDist.Node.Hosting;

/// <summary>
/// Serves the <see cref="ClientPorts"/> during a return that takes long, as with a hung or full disk. Clients get 503 and go to another
/// node, instead of waiting for their timeouts.
/// </summary>
internal sealed class StandbyServer(ClientPorts ports, NodeSettings settings) : IAsyncDisposable
{
    private const string Reason = "The node is restarting and did not start this attempt. Use another node, or read this node's log.";

    /// <summary>An ordinary return is over by then, and the node itself answers the connections that have waited.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private (Task Serving, CancellationTokenSource Stop)? _running;

    /// <summary>Begins to serve after a short time, unless it is stopped first. The node's server must have released the ports.</summary>
    public void Start()
    {
        lock (_lock)
        {
            if (_running is not null)
                return;
            var stop = new CancellationTokenSource();
            _running = (ServeAsync(stop.Token), stop);
        }
    }

    /// <summary>Returns when the ports are free for another server.</summary>
    public async Task StopAsync()
    {
        (Task Serving, CancellationTokenSource Stop)? running;
        lock (_lock)
        {
            running = _running;
            _running = null;
        }

        if (running is not var (serving, stop))
            return;
        using (stop)
        {
            await stop.CancelAsync();
            await serving;
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await StopAsync();

    private static Task AnswerAsync(HttpContext http)
    {
        http.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
        if (http.Request.Path.Equals("/ready", StringComparison.OrdinalIgnoreCase))
            return NodeJson.WriteAsync(http, StatusCodes.Status503ServiceUnavailable, new NodeJson.Readiness(false, [Reason], "stopping"));
        return HttpGate.RejectUnreadAsync(http, Reason);
    }

    /// <summary>A closed connection makes pbm try its next node. An error frame would end its command.</summary>
    private static Task CloseAsync(ConnectionContext connection) => Task.CompletedTask;

    private async Task ServeAsync(CancellationToken stop)
    {
        await Task.Delay(Grace, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (stop.IsCancellationRequested)
            return;

        await using var app = Build();
        await app.StartAsync(CancellationToken.None);
        await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await app.StopAsync(CancellationToken.None);
    }

    private WebApplication Build()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = "actordist" });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.ListenHttp(settings.Http, settings.Http2, settings.HttpTls);
            kestrel.Listen(settings.Pbm.EndPoint, listen => listen.Run(CloseAsync));
        });
        builder.Services.AddSingleton(ports.Lend(beforeBind: static () => Task.CompletedTask, keepsOpen: static () => true));
        StopSignals.RemoveHostHandler(builder.Services);
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = StopTimeout);
        var app = builder.Build();
        app.UseUncachedAnswers();
        app.Run(AnswerAsync);
        return app;
    }
}
