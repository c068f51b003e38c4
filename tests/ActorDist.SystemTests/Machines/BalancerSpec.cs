using System.Text;
using ActorDist.Bench.Failover.ClientWait;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Clients;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.SystemTests.Machines;

/// <summary>HAProxy with the checks of the deployment guide, in front of servers that answer them as late as overloaded nodes do.</summary>
[FullTier]
public sealed class BalancerSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Requests_are_served_while_every_node_is_too_busy_for_the_strict_checks()
    {
        Assert.SkipUnless(File.Exists(Balancer.Program), "HAProxy is not installed: apt-get install haproxy");
        using var folder = new TemporaryDirectory();
        await using var n1 = await StartBusyNodeAsync();
        await using var n2 = await StartBusyNodeAsync();
        await using var n3 = await StartBusyNodeAsync();
        StubNode[] nodes = [n1, n2, n3];
        var balancer = new LoopbackBalancer(folder.Path);
        var frontend = balancer.Start(nodes);
        try
        {
            await Eventually.HoldsAsync(() => balancer.HasLogged("backend 'fast_nodes' has no server available"));
            await Eventually.HoldsAsync(() => nodes.All(node => node.Paths.Contains("answered check", StringComparer.Ordinal)));

            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
            Assert.Equal("green", await http.GetStringAsync(new Uri(frontend, "v1/registers/color"), Cancellation));
        }
        finally
        {
            await balancer.EndAsync(TimeSpan.FromSeconds(2), CancellationToken.None);
        }
    }

    private static async Task<StubNode> StartBusyNodeAsync()
    {
        var node = await StubNode.StartAsync();
        node.Answer = async http =>
        {
            await Task.Delay(TimeSpan.FromSeconds(2), http.RequestAborted);
            await http.Response.WriteAsync("green", http.RequestAborted);

            // HAProxy assumes that a server is up until its first check has ended.
            node.Paths.Enqueue("answered check");
        };
        return node;
    }

    private sealed class LoopbackBalancer(string folder) : OwnedProcess(folder, "balancer")
    {
        private readonly string _settingsFile = Path.Combine(folder, "haproxy.cfg");

        /// <summary>Changes only the addresses, and turns TLS off.</summary>
        public Uri Start(StubNode[] nodes)
        {
            var frontend = new Uri($"http://127.0.0.1:{FreePorts.Next()}");
            var settings = new StringBuilder(GuideBalancer.ReadSettings())
                .Replace("default-server ssl sni str(localhost) verify required ca-file /etc/haproxy/authority.pem", "")
                .Replace("127.0.0.1:8080", frontend.Authority);
            foreach (var (index, node) in nodes.Index())
                settings.Replace($"node{index + 1}.example:8081", node.Address.Authority);

            File.WriteAllText(_settingsFile, settings.ToString());
            Launch(Balancer.Program, ["-db", "-f", _settingsFile], [frontend.Port]);
            return frontend;
        }

        public bool HasLogged(string text) =>
            File.Exists(ConsoleLog) && File.ReadAllText(ConsoleLog).Contains(text, StringComparison.Ordinal);
    }
}
