using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Health;

/// <summary>
/// A random walk of operator actions. After each, every node's health statements are compared with real operations through that node.
/// At intervals the walk runs the printed advice, which must restore every service and every acknowledged write.
/// </summary>
public abstract class HealthWalk : ClusterTest
{
    private const string Advice = "To repair, run: ";

    private static readonly TimeSpan OperationTimeout = TimeSpan.FromSeconds(8);

    private readonly ConcurrentQueue<(string Route, string Expected)> _acknowledged = new();
    private int _keys;

    private protected HealthWalk(int nodes, Downing downing, CloudSpec? cloud = null)
        : base(RealCluster.Of(nodes, downing, UpCommand.StartCommandSetting) with { Cloud = cloud })
    {
    }

    /// <summary>The state counts as settled once the status has not changed for this long.</summary>
    protected abstract TimeSpan Quiet { get; }

    /// <summary>How often an available service may be tried. Real processes can miss a timeout on a busy machine.</summary>
    protected virtual int Attempts => 1;

    /// <summary>Runs a command line of cluster.sh or pbm.</summary>
    protected abstract Task RunAsync(string[] words);

    /// <summary>The text that <c>cluster.sh status</c> prints.</summary>
    protected abstract Task<string> StatusAsync();

    private protected virtual Task CheckDisplaysAsync(ClusterHealth health) => Task.CompletedTask;

    protected async Task WalkAsync(Random random, params string[] actions)
    {
        await CheckAsync();
        random.Shuffle(actions);
        foreach (var action in actions)
        {
            await ActAsync(action, random);
            await CheckAsync();
            if (Home.Running.Count < 2 || random.Next(4) == 0)
                await RepairAsync();
        }

        await RepairAsync();
    }

    private async Task ActAsync(string action, Random random)
    {
        var running = Home.Running.Select(node => node.Name).ToArray();
        random.Shuffle(running);
        if (action is "partition")
        {
            var cut = random.Next(1, running.Length);
            Log($"$ partition {Names.Of(running[..cut])} from {Names.Of(running[cut..])}");
            await new FaultSwitchLinks(() => Home.Nodes).BreakAsync(new LinkFault.Partition(running[..cut], running[cut..]), Cancellation);
            return;
        }

        await TypeAsync(action switch
        {
            "join" => $"cluster.sh start n{Home.Nodes.Count + 1}",
            "leave" => $"pbm {running[0]} cluster leave -a {running[1]}",
            "up" or "down" => $"cluster.sh {action}",
            _ => $"cluster.sh {action} {running[0]}",
        });
    }

    protected async Task TypeAsync(string line)
    {
        Log($"$ {line}");
        await RunAsync(line.Split(' '));
        Home.Save(new ClusterHome(Home.Folder).Spec);
    }

    /// <summary>A repair can uncover another problem, such as a pending leave, or a cut link on a node that was paused.</summary>
    private async Task RepairAsync()
    {
        for (var round = 1; (await StatusAsync()).Split(Advice) is [_, var commands]; round++)
        {
            Assert.True(round <= 3, "The advice does not end.");
            foreach (var command in commands.Split(';', StringSplitOptions.TrimEntries))
                await TypeAsync(command);
            await SettleAsync();
        }

        var health = await CheckAsync();
        Assert.All(Home.Nodes.Take(Home.Spec.Replicas), node => Assert.Contains(node.Name, health.Views.Select(view => view.Node)));
        Assert.All(health.Views.SelectMany(view => view.Services.Values), state => Assert.Equal("available", state));
        await Parallel.ForEachAsync(_acknowledged, new ParallelOptions { MaxDegreeOfParallelism = 16 }, async (write, _) => await Eventually.HoldsAsync(
            async () => await SendAsync("n1", HttpMethod.Get, write.Route, body: null) is { Status: 200 or 300 } reply
                && System.Text.Encoding.UTF8.GetString(reply.Body).Contains(write.Expected, StringComparison.Ordinal),
            $"{write.Route} still has {write.Expected}"));
        Log($"Repaired. {_acknowledged.Count} acknowledged writes are intact.");
    }

    private async Task<ClusterHealth> SettleAsync()
    {
        var (health, unchanged) = (await ClusterHealth.ReadAsync(Home, Cancellation), Stopwatch.StartNew());
        using var pace = new PeriodicTimer(Quiet / 4);
        await Eventually.HoldsAsync(
            async () =>
            {
                await pace.WaitForNextTickAsync(Cancellation);
                var before = $"{health}";
                health = await ClusterHealth.ReadAsync(Home, Cancellation);
                if (!string.Equals(before, $"{health}", StringComparison.Ordinal) || health.Views.Count != Home.Running.Count
                    || health.Views.Any(view => view.Services["registers"] is "unknown"))
                {
                    unchanged.Restart();
                }

                return unchanged.Elapsed >= Quiet;
            },
            () => $"the status settles: {health}",
            TimeSpan.FromMinutes(3));
        return health;
    }

    private protected async Task<ClusterHealth> CheckAsync()
    {
        for (var look = 1; ; look++)
        {
            var health = await SettleAsync();
            Log($"{health}");
            var checks = health.Views.SelectMany(view => view.Services.Select(service => CompareAsync(view, service.Key, service.Value)).Append(CompareReadyAsync(view)));
            var mismatches = (await Task.WhenAll(checks)).OfType<string>().ToList();

            // The operations say nothing about a status that changed while they ran.
            if (look < 4 && !string.Equals($"{health}", $"{await ClusterHealth.ReadAsync(Home, Cancellation)}", StringComparison.Ordinal))
                continue;
            Assert.True(mismatches.Count == 0, string.Join('\n', mismatches));
            Assert.All(health.Views.SelectMany(view => view.Reaches()), name => Assert.Equal(NodeState.Running, Home.Node(name).State));
            await CheckDisplaysAsync(health);
            return health;
        }
    }

    private async Task<string?> CompareReadyAsync(HealthView view)
    {
        var isReady = false;
        for (var attempt = 0; attempt < Attempts && !isReady; attempt++)
            isReady = await Home.Node(view.Node).Client.IsReadyAsync(Cancellation);
        return (isReady ? view.Services["registers"] is "unavailable" : view.Services["requests"] is "available") ? $"{view.Node}: /ready is {isReady}" : null;
    }

    private async Task<string?> CompareAsync(HealthView view, string service, string state)
    {
        if (state is not ("available" or "unavailable") && !await MayBeVagueAsync(view.Node, service, state))
            return $"{view.Node} says that {service} is {state} without a reason";

        // Several keys, because shards and preference lists differ by key.
        var replies = await Task.WhenAll(Enumerable.Range(0, service is "requests" or "quorum-store" ? 4 : 1).Select(async _ =>
        {
            var reply = await WriteAsync(view.Node, service);
            for (var attempt = 1; attempt < Attempts && state is "available" && !reply.IsDone; attempt++)
                reply = await WriteAsync(view.Node, service);
            return reply;
        }));
        var wrong = Array.Find(replies, reply => state switch
        {
            "available" => !reply.IsDone,
            "unavailable" => reply.IsDone || (reply.Status == 503 && !$"{reply.Error}".Contains($"Seen from {view.Node}: ", StringComparison.Ordinal)),
            _ => false,
        });
        return wrong is null ? null : $"{view.Node} says that {service} is {state}, but a write got {wrong.Status} {wrong.Error}";
    }

    /// <summary>No write can refute "may fail" or "unknown", so Akka's membership must show the reason.</summary>
    private async Task<bool> MayBeVagueAsync(string node, string service, string state)
    {
        var akka = await Home.Node(node).Client.MembersAsync(Cancellation);
        return (service, state) switch
        {
            ("crdts", "unknown") => akka.Member(node) is null,
            ("quorum-store", "partial") => Home.Nodes.Count > 3
                && Home.Nodes.Any(other => akka.Suspects(other.Name) || akka.Member(other.Name) is not { IsUp: true }),
            ("requests", "partial") => akka.Member(node) is null
                || Home.Nodes.Any(other => akka.Suspects(other.Name) || akka.Member(other.Name) is { IsUp: false }),
            _ => false,
        };
    }

    private async Task<Reply> WriteAsync(string node, string service)
    {
        var key = $"walk-{Interlocked.Increment(ref _keys)}";
        var (method, route, body, expected) = service switch
        {
            "registers" => (HttpMethod.Put, $"v1/registers/{key}", (object)key, key),
            "requests" => (HttpMethod.Put, $"v1/requests/{key}", new { GroupId = node, Change = 1 }, "executed"),
            "quorum-store" => (HttpMethod.Put, $"v1/quorum/walk/{key}", key, key),
            _ => (HttpMethod.Post, "v1/crdts/aw-set/walk?w=local", new { Act = "add", Element = key }, $"\"{key}\""),
        };
        var reply = await SendAsync(node, method, route, body);

        // A local CRDT write lives on its node alone, and the advice restarts only replicas.
        if (reply.IsDone && (service is not "crdts" || NodeSpec.NumberOf(node) <= Home.Spec.Replicas))
            _acknowledged.Enqueue((route.Split('?')[0], expected));
        return reply;
    }

    private Task<Reply> SendAsync(string node, HttpMethod method, string route, object? body) =>
        NodeHttp.SendAsync(method, new Uri(Home.Node(node).Spec.Http, route), body is null ? null : NodeHttp.Json(body), OperationTimeout, Cancellation);

    protected virtual void Log(string text) => TestContext.Current.TestOutputHelper?.WriteLine($"{Cluster.Clock.Elapsed.TotalSeconds:0} s: {text}");
}
