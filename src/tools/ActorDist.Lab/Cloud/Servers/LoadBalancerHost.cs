using System.Net;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Yarp.ReverseProxy.Configuration;
using Yarp.ReverseProxy.Forwarder;
using Yarp.ReverseProxy.Health;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary>Serves all load balancers on one loopback port with YARP. The host name ID.localhost selects one.</summary>
internal static class LoadBalancerHost
{
    /// <summary>The load balancer that answers at the plain loopback address.</summary>
    public const string DefaultId = "default";

    private const string Domain = ".localhost";

    public static WebApplication Create(int port, BackendTable backends, ServerHealthChecks health)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = "actordist-balancer" });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
        builder.Services.AddRoutingCore();
        builder.Services.AddReverseProxy();
        builder.Services.AddSingleton<IProxyConfigProvider>(health.Configuration);
        builder.Services.AddSingleton<IActiveHealthCheckPolicy>(health);
        builder.Services.AddSingleton(_ =>
            new HttpMessageInvoker(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, UseCookies = false }));
        var app = builder.Build();

        // This starts the health checks. YARP gets no routes, because draining requires the backend table to choose the server.
        app.MapReverseProxy();
        app.Run(http => ForwardAsync(http, backends));
        return app;
    }

    private static async Task ForwardAsync(HttpContext http, BackendTable backends)
    {
        // Rejecting other host names also blocks DNS rebinding.
        var host = http.Request.Host.Host;
        var balancer = host is "localhost" or NodeSpec.Loopback ? DefaultId
            : host.EndsWith(Domain, StringComparison.OrdinalIgnoreCase) ? host[..^Domain.Length]
            : null;
        if (balancer is null)
        {
            await RejectAsync(http, StatusCodes.Status403Forbidden, $"Use the host name ID{Domain}, with the load balancer's ID.");
            return;
        }

        if (backends.Open(balancer) is not { } backend)
        {
            await RejectAsync(http, StatusCodes.Status503ServiceUnavailable, $"Load balancer '{balancer}' has no active server. "
                + "See whether servers are building or failing with: pbm autoscale groups\n"
                + $"A group's servers join the load balancers in args.loadBalancers, or '{DefaultId}' if it has no launch configuration.");
            return;
        }

        try
        {
            var forwarder = http.RequestServices.GetRequiredService<IHttpForwarder>();
            var client = http.RequestServices.GetRequiredService<HttpMessageInvoker>();
            var address = $"http://{NodeSpec.Loopback}:{backend.Server.Port}/";
            var error = await forwarder.SendAsync(
                http, address, client, ForwarderRequestConfig.Empty, OriginalHost.Instance, http.RequestAborted);
            if (error == ForwarderError.None || http.Response.HasStarted)
                backend.Server.CountRequest();
        }
        finally
        {
            backends.Close(backend.Node);
        }
    }

    private static Task RejectAsync(HttpContext http, int status, string message)
    {
        (http.Response.StatusCode, http.Response.ContentType) = (status, "text/plain");
        return http.Response.WriteAsync(message + "\n", http.RequestAborted);
    }

    /// <summary>Keeps the Host header, so that a server's links and redirects lead back to the load balancer.</summary>
    private sealed class OriginalHost : HttpTransformer
    {
        public static readonly OriginalHost Instance = new();

        public override async ValueTask TransformRequestAsync(
            HttpContext httpContext, HttpRequestMessage proxyRequest, string destinationPrefix, CancellationToken cancellationToken)
        {
            await Default.TransformRequestAsync(httpContext, proxyRequest, destinationPrefix, cancellationToken);
            proxyRequest.Headers.Host = httpContext.Request.Host.Value;
        }
    }
}
