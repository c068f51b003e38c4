using ActorDist.Testbed.Cloud;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Lab.Cloud;

/// <summary>Hosts a simulated cloud in this process: its ledger, faults and loopback HTTP API.</summary>
internal sealed class CloudHost : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly LedgerWriter _writer;

    private CloudHost(WebApplication app, LedgerWriter writer)
    {
        _app = app;
        _writer = writer;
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
        var writer = new LedgerWriter(new CloudLedger(options, time), failure =>
        {
            host!.Failure = failure;
            app.Lifetime.StopApplication();
        });
        host = new CloudHost(app, writer);
        app.UseRouting();
        new CloudRoutes(writer, new CloudFaults(), time).Map(app);
        try
        {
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
    }
}
