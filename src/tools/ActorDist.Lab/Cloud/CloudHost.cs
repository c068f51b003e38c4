using ActorDist.Harness.Cloud;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Lab.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Lab.Cloud;

/// <summary>Hosts the local cloud in this process: its ledger, faults, loopback HTTP API and any real servers.</summary>
internal sealed class CloudHost : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly LedgerWriter _writer;
    private readonly ServerFleet? _fleet;
    private WebApplication? _balancer;

    private CloudHost(WebApplication app, LedgerWriter writer, ServerFleet? fleet)
    {
        _app = app;
        _writer = writer;
        _fleet = fleet;
    }

    /// <summary>The base URL of the API.</summary>
    public Uri Address => new(_app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First());

    /// <summary>The error that stopped the ledger, if any.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>Opens the ledger and starts listening.</summary>
    /// <exception cref="Microsoft.Data.Sqlite.SqliteException">The ledger cannot be opened.</exception>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<CloudHost> StartAsync(CloudOptions options, TimeProvider time, CancellationToken cancellation)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = "actordist-cloud" });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.MaxRequestBodySize = CloudLimits.Body;
            kestrel.Listen(options.Host, options.Port);
        });
        builder.Services.AddRoutingCore();
        builder.Services.AddSingleton(time);
        CloudHost? host = null;
        var app = builder.Build();
        var ledger = new CloudLedger(options, time) { Fleet = options.Servers is { } real ? new ServerFleet(real, options.Ledger) : null };
        var writer = new LedgerWriter(ledger, failure =>
        {
            host!.Failure = failure;
            app.Lifetime.StopApplication();
        });
        host = new CloudHost(app, writer, ledger.Fleet);
        app.UseCacheDefault();
        app.UseLocalGuard();
        app.UseRouting();
        new CloudRoutes(writer, new CloudFaults(), new FaultEffects(ledger, time), time).Map(app);
        try
        {
            if (ledger.Fleet is { } fleet)
            {
                host._balancer = LoadBalancerHost.Create(options.Servers!.BalancerPort, fleet.Backends, fleet.Health);
                await host._balancer.StartAsync(cancellation);
                await ledger.RebootAsync(cancellation);
            }

            await app.StartAsync(cancellation);
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }

        return host;
    }

    /// <summary>Waits until the cancellation, or until the ledger fails.</summary>
    public async Task WaitAsync(CancellationToken cancellation)
    {
        using var stop = cancellation.Register(_app.Lifetime.StopApplication);
        await _app.WaitForShutdownAsync(CancellationToken.None);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        await _writer.DisposeAsync();
        if (_balancer is not null)
            await _balancer.DisposeAsync();
        if (_fleet is not null)
            await _fleet.DisposeAsync();
    }
}
