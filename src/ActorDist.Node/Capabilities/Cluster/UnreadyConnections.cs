using ActorDist.Node.Gates;
using Microsoft.AspNetCore.Connections.Features;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>
/// Ends a connection after a 503 if the node is not ready. A Kubernetes Service or a TCP balancer chooses a node only for a new connection,
/// so a client with keep-alive would otherwise retry on this node for ever.
/// </summary>
internal static class UnreadyConnections
{
    /// <summary>A ready node knows at once. One that is cut off would need a second to find out, and the answer must not wait.</summary>
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromMilliseconds(100);

    public static void UseUnreadyConnections(this IApplicationBuilder app)
    {
        // The check can outlast the request, so it must not use the request's services.
        Func<object, Task> onStarting = http => CloseIfUnreadyAsync((HttpContext)http, app.ApplicationServices);
        app.Use((http, next) =>
        {
            http.Response.OnStarting(onStarting, http);
            return next(http);
        });
    }

    private static async Task CloseIfUnreadyAsync(HttpContext http, IServiceProvider services)
    {
        if (http.Response.StatusCode != StatusCodes.Status503ServiceUnavailable)
            return;

        // New connections would add to the load.
        if (HttpGate.IsRejectedForOverload(http))
            return;

        // The probes are outside /v1, and have just made this check.
        if (http.Request.Path.Value?.StartsWith("/v1", StringComparison.OrdinalIgnoreCase) != true)
            return;

        var reasons = HealthRoutes.ReasonsAsync(services);
        await ((Task)reasons).WaitAsync(CheckTimeout, http.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var isReady = reasons.IsCompletedSuccessfully && await reasons is [];
        if (!isReady)
            http.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();
    }
}
