using ActorDist.Cluster.Membership.Latency;
using Akka.Actor;

namespace ActorDist.Node.Capabilities.Cluster;

/// <summary>The response header that tells clients and load balancers to prefer another node. A healthy node does not send it.</summary>
internal static class NodeCondition
{
    public const string Header = "Node-Condition";

    /// <summary>Within 1.5 s, a waiting client must have time to ask, to ask a busy node again, and to use another node.</summary>
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>Marks every response of a node that a majority of the replicas finds slow.</summary>
    public static void UseNodeCondition(this IApplicationBuilder app)
    {
        // The actor system starts later.
        var slowNodes = new Lazy<SlowNodes>(() => SlowNodes.Get(app.ApplicationServices.GetRequiredService<ActorSystem>()));
        app.Use((http, next) =>
        {
            // Decide when the response starts. A long request that began before the verdict would tell its client that the node is healthy.
            http.Response.OnStarting(MarkAsync, http.Response);
            return next(http);
        });

        Task MarkAsync(object response)
        {
            if (slowNodes.Value.Current.IncludesSelf)
                ((HttpResponse)response).Headers.TryAdd(Header, "slow");
            return Task.CompletedTask;
        }
    }

    /// <summary>Marks the response unless the node completes a quorum read in time. A broken link or a hung disk prevents that.</summary>
    public static async Task CheckQuorumAsync(HttpContext http)
    {
        var read = http.RequestServices.GetRequiredService<QuorumProbe>().FaultAsync();
        await ((Task)read).WaitAsync(ReadTimeout, http.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!read.IsCompleted || await read is not null)
            http.Response.Headers[Header] = "no-quorum";
    }
}
