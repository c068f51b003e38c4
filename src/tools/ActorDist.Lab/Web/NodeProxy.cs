using System.Diagnostics;
using System.Net;
using ActorDist.Harness.Processes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Yarp.ReverseProxy.Forwarder;

namespace ActorDist.Lab.Web;

/// <summary>Proxies requests to the displayed cluster, so that the dashboard keeps one address as nodes come and go.</summary>
internal sealed class NodeProxy(IHttpForwarder forwarder, Func<Scene> current) : IDisposable
{
    private readonly HttpMessageInvoker _client = new(new SocketsHttpHandler
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        AutomaticDecompression = DecompressionMethods.None,
        UseCookies = false,
        ActivityHeadersPropagator = DistributedContextPropagator.CreatePassThroughPropagator(),
        ConnectTimeout = TimeSpan.FromSeconds(1),
    });

    /// <summary>Forwards a request to a running node.</summary>
    public Task ToAnyAsync(HttpContext http)
    {
        var scene = current();
        return scene.Running is [var node, ..]
            ? SendAsync(http, scene, node, Target(http))
            : JsonAnswer.RefuseAsync(http, StatusCodes.Status503ServiceUnavailable, "No node is running. Restart one in the Cluster view.");
    }

    /// <summary>Passes /stage/nodes/NAME/http/PATH on to that node as /PATH.</summary>
    public Task ToAsync(HttpContext http, string name)
    {
        var scene = current();
        return scene.Home.Nodes.FirstOrDefault(node => string.Equals(node.Name, name, StringComparison.Ordinal)) is { } node
            ? SendAsync(http, scene, node, "/" + Target(http).Split('/', 6).ElementAtOrDefault(5))
            : JsonAnswer.RefuseAsync(http, StatusCodes.Status404NotFound, $"There is no node '{name}' on the stage.");
    }

    /// <inheritdoc/>
    public void Dispose() => _client.Dispose();

    /// <summary>The path and query as they were sent. The decoded path cannot tell a slash in a key from the text %2F.</summary>
    private static string Target(HttpContext http) => http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;

    private async Task SendAsync(HttpContext http, Scene scene, NodeProcess node, string path)
    {
        using var until = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, scene.Over);
        await forwarder.SendAsync(http, node.Spec.Http.ToString(), _client, ForwarderRequestConfig.Empty, new ToPath(path), until.Token);
    }

    /// <summary>Preserves the browser's Host header, so that the node's own origin checks still apply.</summary>
    private sealed class ToPath(string path) : HttpTransformer
    {
        public override async ValueTask TransformRequestAsync(
            HttpContext httpContext, HttpRequestMessage proxyRequest, string destinationPrefix, CancellationToken cancellationToken)
        {
            await base.TransformRequestAsync(httpContext, proxyRequest, destinationPrefix, cancellationToken);
            proxyRequest.Headers.Host = httpContext.Request.Host.Value;
            proxyRequest.RequestUri = new Uri($"{destinationPrefix.TrimEnd('/')}/{path.TrimStart('/')}");
        }
    }
}
