using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Documentation;

/// <summary>
/// Runs examples in a cluster home of its own. Clusters get free ports, which are translated to and from the documented ones, so an
/// example never reaches another cluster on this machine.
/// </summary>
public sealed partial class ReaderShell : IAsyncDisposable
{
    internal const string Up = "./scripts/cluster.sh up ";

    private readonly string _home = Directory.CreateTempSubdirectory("actordist-docs-").FullName;

    /// <summary>The backups that examples have copied into the checkout.</summary>
    private readonly List<string> _backups = [];

    /// <summary>Additional environment variables of every example.</summary>
    internal Dictionary<string, string?> Variables { get; } = [];

    internal Downing Downing { get; set; } = Downing.OnCrash;

    internal ClusterHome Home => new(_home);

    // Collecting a tombstone raises the first version of every new register, so one page would change the output of another.
    private string[] Settings => [.. TestProfile.Settings(Downing), "actordist.registers.collect-after=0s"];

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(new ClusterHome(_home)).KillAllAsync();
        NodeLogs.KeepAndDelete(_home);
        _backups.ForEach(File.Delete);
    }

    internal async Task CheckAsync(Example example)
    {
        var began = Stopwatch.GetTimestamp();
        var report = "";
        if (example.IsEventual)
            await Eventually.HoldsAsync(MatchesAsync, () => report);
        else
            Assert.True(await MatchesAsync(), report);
        TestContext.Current.TestOutputHelper?.WriteLine($"{Stopwatch.GetElapsedTime(began).TotalSeconds,6:0.0} s  {example.Command}");

        async Task<bool> MatchesAsync()
        {
            var (exitCode, output) = await RunAsync(example.Command);
            report = $"$ {example.Command}\nThe page shows:\n{string.Join('\n', example.Shown ?? [])}\nGot exit code {exitCode}:\n{output}";
            return example.Accepts(exitCode, output);
        }
    }

    private async Task<(int ExitCode, string Output)> RunAsync(string command)
    {
        if (command.StartsWith(Up, StringComparison.Ordinal))
            command += " --free-ports" + string.Concat(Settings.Select(setting => $" --set '{setting}'"));
        if (command.Contains("./scripts/pbm", StringComparison.Ordinal))
        {
            // A reader's pbm also falls back to the first running node.
            var first = new ClusterHome(_home).Running is [var node, ..] ? node.Spec.Number : 1;
            command = $"export PBM_ADDRESS=127.0.0.1:{NodeSpec.WithDefaultPorts(first).PbmPort}; {command}";
        }

        var actual = Ports().ToDictionary();
        command = Translate(command, port => actual.TryGetValue(port, out var free)
            ? free
            : throw new InvalidOperationException($"The page uses port {port} before it starts a node there."));

        // A reader sees tables, unless the example pipes or captures the output.
        if (!RedirectedPbm().IsMatch(command))
            command = $"export PBM_FORMAT=table; {command}";
        var earlier = Backups();
        var result = await Script.RunAsync("/bin/bash", _home, Variables, "-ec", $"exec 2>&1; cd \"$0\"; {command}", Script.Root);
        _backups.AddRange(Backups().Except(earlier, StringComparer.Ordinal)
            .Where(file => command.Contains(Path.GetFileName(file), StringComparison.Ordinal)));
        var documented = Ports().ToDictionary(pair => pair.Actual, pair => pair.Documented);
        return (result.ExitCode, Translate(result.Output + result.Error, port => documented.GetValueOrDefault(port, port)));
    }

    private IEnumerable<(int Documented, int Actual)> Ports() => new ClusterHome(_home).Nodes
        .SelectMany(node => PortsOf(NodeSpec.WithDefaultPorts(node.Spec.Number)).Zip(PortsOf(node.Spec)))
        .Concat(new ClusterHome(_home).Dashboard is { } page ? [(DashboardProcess.DefaultPort, page.Http.Port)] : [])
        .Concat(new ClusterHome(_home).Cloud?.Spec.Servers is { } real ? [(RealServerSpec.DefaultBalancerPort, real.BalancerPort)] : []);

    private static string[] Backups() => Directory.GetFiles(Script.Root, "*.backup");

    private static int[] PortsOf(NodeSpec node) => node.AppPort is { } app
        ? [node.Port, app, node.HttpPort, node.PbmPort]
        : [node.Port, node.HttpPort, node.Http2Port, node.PbmPort];

    private static string Translate(string text, Func<int, int> map) =>
        Port().Replace(text, port => map(int.Parse(port.Value, CultureInfo.InvariantCulture)).ToString(CultureInfo.InvariantCulture));

    [GeneratedRegex(@"pbm .* [|>] |\$\([^)]*pbm ", RegexOptions.None, 60_000)]
    private static partial Regex RedirectedPbm();

    [GeneratedRegex(@"(?<=(?:127\.0\.0\.1|localhost):)\d+", RegexOptions.None, 60_000)]
    private static partial Regex Port();
}
