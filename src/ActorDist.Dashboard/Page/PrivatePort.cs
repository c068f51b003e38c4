using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorDist.Dashboard.Page;

/// <summary>
/// Serves local browsers on a separate loopback port. On the application's own port, requests from a local reverse proxy can be
/// indistinguishable from theirs.
/// </summary>
internal sealed class PrivatePort(IServiceProvider services, RequestDelegate serve) : IHttpApplication<HttpContext>
{
    /// <summary>Listens on a free port until the application stops, and returns the URL.</summary>
    public async Task<string> StartAsync()
    {
        var (logs, lifetime) = (services.GetRequiredService<ILoggerFactory>(), services.GetRequiredService<IHostApplicationLifetime>());
        var options = new KestrelServerOptions { ApplicationServices = services };
        options.Listen(IPAddress.Loopback, port: 0);
        var sockets = new SocketTransportFactory(Options.Create(new SocketTransportOptions()), logs);
        var server = new KestrelServer(Options.Create(options), sockets, logs);
        await server.StartAsync(this, lifetime.ApplicationStopping);
        lifetime.ApplicationStopped.Register(server.Dispose);
        return server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.Single();
    }

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures) { RequestServices = services };

    public Task ProcessRequestAsync(HttpContext context) => serve(context);

    public void DisposeContext(HttpContext context, Exception? exception)
    {
    }
}
