using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Xml.Linq;
using ActorDist.Simulation.Running;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>Runs the tests of <see cref="Broken"/> with xunit, and reads its report.</summary>
public sealed class SimulatedFailureSpec
{
    [Fact]
    [FullTier]
    public async Task A_failing_seed_replays_exactly_without_optimized_code()
    {
        var first = Assert.Single(await RunAsync(nameof(Broken.Second_seed)));
        var replay = Assert.Single(await RunAsync(
            nameof(Broken.Second_seed), ("ACTORDIST_SIMULATION_SEED", "2"), ("DOTNET_JitMinOpts", "1"), ("DOTNET_GCgen0size", "400000")));

        Assert.Contains("Replay: ACTORDIST_SIMULATION_SEED=2 dotnet test --filter-method", MessageOf(first), StringComparison.Ordinal);
        Assert.Equal(MessageOf(first).Split('\n')[0], MessageOf(replay).Split('\n')[0]);
        Assert.Equal(2, TracesOf(first).Take(2).Distinct(StringComparer.Ordinal).Count());
        Assert.Equal(TracesOf(first)[1], Assert.Single(TracesOf(replay)));

        static string[] TracesOf(XElement test) => [.. test.Element("output")!.Value.Split("trace ").Skip(1).Select(rest => rest[..16])];
    }

    [Fact]
    [FullTier]
    public async Task Each_failure_names_its_cause()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();

        var tests = await RunAsync(nameof(Broken.Mistake), ("REAL_SERVER", $"{server.LocalEndpoint}"));

        Expect("udp", "n1: new Socket(InterNetwork, Dgram) is not simulated");
        Expect("udp", "SimulatedFailureSpec.cs:line");
        Expect("server", $"Socket.Connect({server.LocalEndpoint}) on scenario was refused");
        Expect("outside", "would leave the simulation. Use 127.0.0.1");
        Expect("process", "Process.Start(true) would leave the simulation");
        Expect("crash", "Unhandled exception on n1: System.FormatException");
        Expect("hang", "did not end within 2 simulated minutes");
        Expect("exit", "The test called Environment.Exit(0)");
        Expect("dispose", "checked in Dispose");
        Assert.Equal("Skip", (string?)Row("skip").Attribute("result"));
        Assert.False(server.Pending());

        XElement Row(string mistake) => tests.Single(test => test.Attribute("name")!.Value.Split('(')[1].Contains(mistake, StringComparison.Ordinal));
        void Expect(string mistake, string message) => Assert.Contains(message, MessageOf(Row(mistake)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "1 2")]
    [InlineData("7", "7")]
    [InlineData(" 0 - 2 ", "0 1 2")]
    [InlineData("2147483647", "2147483647")]
    public void The_environment_selects_seeds(string? selection, string seeds) =>
        Assert.Equal(seeds, string.Join(' ', SeedSweep.SeedsOf(selection, count: 2)));

    [Theory]
    [InlineData(null)]
    [InlineData("3-1")]
    [InlineData("-1")]
    [InlineData("1,2")]
    [InlineData("1-2-3")]
    public void An_empty_or_malformed_selection_is_rejected(string? selection) =>
        Assert.Throws<ArgumentException>(() => SeedSweep.SeedsOf(selection, count: 0));

    private static string MessageOf(XElement test) => test.Element("failure")!.Element("message")!.Value;

    private static async Task<XElement[]> RunAsync(string method, params (string Name, string Value)[] environment)
    {
        Assert.SkipUnless(SimulatedCluster.IsSupported, "The simulator requires .NET 10 on Linux x64 or Arm64.");
        using var folder = new TemporaryDirectory();
        string[] arguments =
        [
            typeof(Broken).Assembly.Location, "--filter-method", $"{typeof(Broken).FullName}.{method}", "--explicit", "only",
            "--report-xunit-xml", "--report-xunit-xml-filename", "report.xml", "--results-directory", folder.Path,
        ];
        var start = new ProcessStartInfo("dotnet", arguments) { UseShellExecute = false, RedirectStandardOutput = true };
        start.Environment.Remove("ACTORDIST_SIMULATION_SEED");
        foreach (var (name, value) in environment.Append(("ACTORDIST_TEST_RESULTS", folder.Path)))
            start.Environment[name] = value;
        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 2, output);
        return [.. XDocument.Load(folder["report.xml"]).Descendants("test")];
    }

    [FullTier]
    public sealed class Broken(ITestOutputHelper output) : IDisposable
    {
        private static IPEndPoint RealServer => IPEndPoint.Parse(Environment.GetEnvironmentVariable("REAL_SERVER")!);

        [SimulatedFact(Seeds = 3, Explicit = true)]
        public async Task Second_seed()
        {
            await using var cluster = await TestedCluster.StartAsync(3, (services, node) => services.AddAkka("app", akka => akka
                .WithRemoting("127.0.0.1", node.Port)
                .WithClustering(new ClusterOptions { SeedNodes = [TestedNode.AddressOf("app", node.Cluster.First)] })));
            var faults = await cluster.BreakAtRandomAsync(
                SimulatedCluster.Seed, TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(5), Nemesis.Partition, Nemesis.Pause, Nemesis.Slow);
            Assert.True(SimulatedCluster.Seed != 2, $"{DateTime.UtcNow:O} {cluster.First.Folder} {cluster.Lost} {string.Join("; ", faults)}");
        }

        [SimulatedTheory(MaxSimulatedMinutes = 2, Explicit = true)]
        [InlineData("udp")]
        [InlineData("server")]
        [InlineData("outside")]
        [InlineData("process")]
        [InlineData("crash")]
        [InlineData("hang")]
        [InlineData("exit")]
        [InlineData("dispose")]
        [InlineData("skip")]
        public Task Mistake(string kind) => kind switch
        {
            "udp" => OnNodeAsync(() => Record.Exception(() => new UdpClient())),
            "server" => new TcpClient().ConnectAsync(RealServer),
            // Not a loopback address, but Linux would deliver it to the test's own listener.
            "outside" => new TcpClient(AddressFamily.InterNetwork).ConnectAsync(new IPEndPoint(IPAddress.Any, RealServer.Port)),
            "process" => Task.Run(() => Process.Start(new ProcessStartInfo("true") { UseShellExecute = false })),
            "crash" => OnNodeAsync(() => throw new FormatException()),
            "hang" => Task.Delay(Timeout.Infinite),
            "exit" => Task.Run(() => Environment.Exit(0)),
            "dispose" => Task.Run(() => output.Write("checked in Dispose")),
            _ => Task.Run(() => Assert.Skip("not today")),
        };

        public void Dispose() => Assert.True(output.Output is "", output.Output);

        private static async Task OnNodeAsync(Action action)
        {
            await using var cluster = await TestedCluster.StartAsync(1, (_, _) => _ = new Timer(_ => action(), null, 1000, Timeout.Infinite));
            await Task.Delay(2000);
        }
    }
}
