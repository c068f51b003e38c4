using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud;

namespace ActorDist.Lab.LocalDashboard;

/// <summary>The cluster's real servers, as <c>servers.js</c> reads them.</summary>
internal static class ServerPanel
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public static async Task<object> ReadAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Cloud is not { Spec.Servers: { } real } cloud)
            return Problem("To run each server as a process on this machine, use: cluster.sh up 5 --fresh --real-servers");
        if (cloud.State != NodeState.Running)
            return Problem("The cloud and its load balancer are not running. Press Repair in the Cluster view.");

        try
        {
            var page = await NodeHttp.GetAsync<ServerPage>(new Uri(cloud.Spec.Http, "v1/operator/real-servers"), Timeout, cancellation);
            return new { real.Balancer, real.Limit, page.Servers };
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException)
        {
            return Problem($"The cloud did not answer: {e.Message}");
        }
    }

    private static object Problem(string text) => new { Problem = Installation.Current.Hint(text) };
}
