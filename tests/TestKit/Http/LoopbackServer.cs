using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace ActorDist.Testing.Http;

/// <summary>A web server for one test, on free loopback ports.</summary>
internal static class LoopbackServer
{
    /// <summary>Port 0, so that the operating system picks a free port.</summary>
    public static IPEndPoint Free { get; } = new(IPAddress.Loopback, 0);

    /// <summary>A server with routing and nothing else.</summary>
    /// <param name="listen">Configures the listeners, or null for one free port.</param>
    public static WebApplicationBuilder Create(Action<KestrelServerOptions>? listen = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(listen ?? (static kestrel => kestrel.Listen(Free)));

        // A node sends no such header, and the client takes one as the sign of a proxy.
        builder.WebHost.ConfigureKestrel(static kestrel => kestrel.AddServerHeader = false);
        builder.Services.AddRoutingCore();
        return builder;
    }

    /// <summary>Starts the server, and returns a client for its first port.</summary>
    public static async Task<HttpClient> StartWithClientAsync(this WebApplication server)
    {
        await server.StartAsync(TestContext.Current.CancellationToken);
        return new HttpClient { BaseAddress = new Uri(server.Urls.First()), Timeout = TimeSpan.FromSeconds(20) };
    }
}
