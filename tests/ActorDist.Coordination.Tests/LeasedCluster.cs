using System.Text.Json;
using ActorDist.Coordination.App;
using ActorDist.Testbed;

namespace ActorDist.Coordination.Tests;

/// <summary>The application on n1 to n3, simulated or as processes. A separate ActorDist cluster runs on n4 to n6.</summary>
internal sealed class LeasedCluster(LeasedApp app) : IAsyncDisposable
{
    private static readonly string[] Members = ["n1", "n2", "n3"];
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    private bool _isEmbedded;

    public Database Database { get; } = new();

    public TestedCluster Nodes { get; private set; } = null!;

    public string SingletonNode => Database.Running.Where(write => write.Key is "singleton").MaxBy(write => write.Token)!.Node;

    public static string[] Except(string node) => [.. Members.Except([node], StringComparer.Ordinal)];

    public async Task StartAsync(bool isEmbedded)
    {
        _isEmbedded = isEmbedded;
        var program = typeof(LeasedApp).Assembly;
        Nodes = await (SimulatedCluster.IsActive
            ? SimulatedCluster.StartAsync(isEmbedded ? 3 : 6, program, Arguments)
            : TestedCluster.StartProcessesAsync(3, program.Location, Arguments));
        await UntilAsync(() => Database.Ready.Count == 3, "all nodes are Up");
        await OwnEverythingAsync(Members);
    }

    /// <summary>Sends messages to missing entities until the singleton and all shards run on the given nodes.</summary>
    public Task OwnEverythingAsync(params string[] nodes)
    {
        var (missing, nextSend) = (new List<string>(), 0L);
        return Eventually.HoldsAsync(
            async () =>
            {
                var running = Database.Running.Where(write => nodes.Contains(write.Node, StringComparer.Ordinal)).Select(write => write.Key);
                missing = [.. Enumerable.Range(0, app.Shards).Select(id => $"{id}").Append("singleton").Except(running, StringComparer.Ordinal)];
                if (Environment.TickCount64 >= nextSend)
                {
                    nextSend = Environment.TickCount64 + 3000;
                    await Database.SendAsync(nodes[0], missing.Where(key => key is not "singleton"));
                }

                return missing.Count == 0;
            },
            () => $"{missing.Count} keys have no owner on {string.Join(", ", nodes)}, such as {missing.LastOrDefault()}",
            Timeout);
    }

    /// <summary>Isolates a member and makes each side down the other, so that both try to run everything.</summary>
    public async Task SplitBrainAsync(string alone)
    {
        // Clients prefer n4. It ends up in the minority, so the majority's clients must fail over.
        await Nodes.PartitionAsync([alone, .. Nodes.Names.Skip(3).Take(1)]);
        await Database.SendAsync(alone, Except(alone).Select(Down));
        await ReplaceAsync(alone);
    }

    /// <summary>Downs a member and waits until the others have taken over.</summary>
    public async Task ReplaceAsync(string node)
    {
        await Database.SendAsync(Except(node)[0], Down(node));
        await OwnEverythingAsync(Except(node));
    }

    public Task StopsWritingAsync(string node) =>
        UntilAsync(() => !Database.Running.Any(write => string.Equals(write.Node, node, StringComparison.Ordinal)), $"the actors of {node} stop");

    public async Task HealAndRestartAsync(string node)
    {
        await Nodes.KillAsync(node);
        await UntilAsync(() => !Database.Ready.ContainsKey(node), $"{node} disconnects");
        await Nodes.HealAsync();
        await Nodes.RecoverAsync();
        await UntilAsync(() => Database.Ready.Count == 3, $"{node} is Up again");
    }

    public async ValueTask DisposeAsync()
    {
        using (Database)
        {
            if (Nodes is not null)
                await Nodes.DisposeAsync();
        }
    }

    private static Task UntilAsync(Func<bool> condition, string what) => Eventually.HoldsAsync(condition, what, Timeout);

    private string Down(string node) => $"down|{TestedNode.AddressOf("app", Nodes[node])}";

    private string[] Arguments(TestedNode node)
    {
        var lockNodes = _isEmbedded ? [] : node.Cluster.Nodes.Skip(3).ToList();
        if (lockNodes.Contains(node))
        {
            return
            [
                "--name", node.Name, "--host", "127.0.0.1", "--port", $"{node.Port}", "--http", $"{node.HttpPort}", "--http2", "0", "--pbm", "0",
                "--data", node.Folder, "--seed", $"127.0.0.1:{lockNodes[0].Port}", "--set", "actordist.telemetry.enabled=off",
                "--set", "actordist.node.bootstrap-permit=\"\"",
                .. TestProfile.Settings(Downing.Off).SelectMany(setting => (string[])["--set", setting]),
            ];
        }

        var settings = app with
        {
            Name = node.Name,
            Folder = node.Folder,
            Port = node.Port,
            DatabasePort = Database.Port,
            Seeds = [.. node.Cluster.Nodes.Except(lockNodes).Select(member => TestedNode.AddressOf("app", member))],
            LockNodes = [.. lockNodes.Select(each => new Uri($"http://127.0.0.1:{each.HttpPort}"))],
        };
        return [JsonSerializer.Serialize(settings)];
    }
}
