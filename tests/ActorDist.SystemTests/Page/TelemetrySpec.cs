using System.Net.Sockets;
using System.Text;
using ActorDist.Harness.Requests;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>Too many or misbehaving readers of a node's telemetry must not disturb the node.</summary>
[FullTier]
public sealed class TelemetrySpec(RealCluster cluster) : SystemSpec(cluster)
{
    private const string Follow = "GET /events HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
    private const int Requests = 2000;
    private const int IdleReaders = 500;
    private static readonly TimeSpan Gap = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan Watch = TimeSpan.FromSeconds(6);

    [Fact]
    public async Task Should_keep_its_heartbeat_whatever_readers_do()
    {
        var node = Cluster.Nodes[0];
        // With a reader connected, the node gathers thousands of events. Every later reader receives those first.
        using var first = await AskAsync(node.Spec.Http, Follow);
        var requests = RequestFlow.PacedAsync(Cluster.NewRequests(Requests), Gap, Task.Delay(Timeout.Infinite, Cancellation), Cancellation);
        await new RequestFlow([.. Cluster.Nodes.Select(each => each.Client)], Cluster.Clock).SendAsync(requests, Cancellation);
        await Cluster.ReadyAsync(Cancellation);
        var idle = new List<TcpClient>();
        try
        {
            for (var i = 0; i < IdleReaders; i++)
                idle.Add(await AskAsync(node.Spec.Http, Follow));
            idle.Add(await AskAsync(node.Spec.Http, "GET /events HTTP/1.1\r\nHost: 127.0.0.1\r\nLast-Event-ID: \u0001\u0002,;;\r\n\r\n"));
            idle.Add(await AskAsync(node.Spec.Http, $"GET /events?after={new string('9', 30_000)} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n"));
            idle.Add(await AskAsync(node.Spec.Http, "GET /events HT"));

            using var client = new HttpClient { BaseAddress = node.Spec.Http };
            PrometheusText? metrics = null;
            await Eventually.HoldsAsync(
                async () =>
                {
                    metrics = PrometheusText.Parse(await client.GetStringAsync("metrics", Cancellation));
                    return metrics.Value("actordist_events_readers") >= IdleReaders;
                },
                () => $"{IdleReaders} readers are counted; {metrics?.Value("actordist_events_readers")} are");

            Assert.Equal(0, await SuspicionsAsync());

            metrics = PrometheusText.Parse(await client.GetStringAsync("metrics", Cancellation));
            Assert.Equal(Cluster.Nodes.Count, metrics.Value("actordist_cluster_members", ("actordist_member_status", "up")));
            Assert.Equal(0, metrics.Value("actordist_cluster_unreachable"));
            Assert.Equal("histogram", metrics.Types["actordist_request_duration_seconds"]);
            Assert.InRange(metrics.Value("http_server_request_duration_seconds_count"), 1, double.MaxValue);
            Assert.InRange(metrics.Value("actordist_request_duration_seconds_count"), 10, double.MaxValue);
        }
        finally
        {
            idle.ForEach(reader => reader.Dispose());
        }
    }

    /// <summary>Counts how often any node is seen as unreachable during the observation period.</summary>
    private async Task<int> SuspicionsAsync()
    {
        var suspicions = 0;
        for (var until = Cluster.Clock.Elapsed + Watch; Cluster.Clock.Elapsed < until;)
        {
            var views = await Task.WhenAll(Cluster.Nodes.Select(witness => witness.Client.MembersAsync(Cancellation)));
            suspicions += views.Sum(view => view.Unreachable.Count);
        }

        return suspicions;
    }

    private static async Task<TcpClient> AskAsync(Uri node, string request)
    {
        var client = new TcpClient();
        await client.ConnectAsync(node.Host, node.Port, Cancellation);
        await client.GetStream().WriteAsync(Encoding.Latin1.GetBytes(request), Cancellation);
        return client;
    }
}
