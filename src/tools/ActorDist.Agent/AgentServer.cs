using System.Net;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace ActorDist.Agent;

/// <summary>Kestrel on loopback, without a host. A host would read the application's settings and take over its signals.</summary>
internal sealed class AgentServer(RequestDelegate serve) : IHttpApplication<HttpContext>
{
    /// <summary>Listens until the process ends.</summary>
    public Task StartAsync(int port)
    {
        var options = new KestrelServerOptions();
        options.Listen(IPAddress.Loopback, port);
        var sockets = new SocketTransportFactory(Options.Create(new SocketTransportOptions()), NullLoggerFactory.Instance);
        return new KestrelServer(Options.Create(options), sockets, NullLoggerFactory.Instance).StartAsync(this, CancellationToken.None);
    }

    public HttpContext CreateContext(IFeatureCollection contextFeatures) => new DefaultHttpContext(contextFeatures);

    public Task ProcessRequestAsync(HttpContext context) => serve(context);

    public void DisposeContext(HttpContext context, Exception? exception)
    {
        if (exception is not (null or OperationCanceledException))
            Console.Error.WriteLine($"ActorDist could not answer {context.Request.Path}: {exception}");
    }
}
