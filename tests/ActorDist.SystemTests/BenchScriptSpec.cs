using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorDist.Bench.Autoscale.Scaling.Postgres;
using ActorDist.Bench.Failover.ClientWait;
using ActorDist.SystemTests.Faults;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>Runs each benchmark briefly, to check that it works and reports. Speed is not checked.</summary>
[FullTier]
public sealed class BenchScriptSpec : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-bench-").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public async Task Should_measure_two_versions_in_turns()
    {
        var program = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../ActorDist.Node/release/actordist"));

        var result = await RunAsync("registers --rounds 2 --seconds 1 --warm-up 0 --json --beside", program, "--only", "stale get");

        // Exit code 4 reports a slowdown, which noise can cause even between identical programs.
        Assert.True(result.ExitCode is 0 or 4, $"{result}");
        Assert.True((double)Assert.Single(JsonNode.Parse(result.Output)!["comparison"]!.AsArray())!["ratio"]! > 0);
        Assert.Equal(
            [false, true, false, true],
            result.Error.Split('\n').Where(line => line.Contains("stale get", StringComparison.Ordinal)).Select(line => line.Contains("actordist", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Should_alternate_both_clients_on_one_cluster_with_the_PostgreSQL_design()
    {
        RequirePostgres();

        var result = await RunAsync("scaling --to-owners --no-cloud --no-etcd --clients 8 --rounds 2 --seconds 1 --warm-up 2 --json");

        Assert.True(result.ExitCode == 0, $"{result}");
        var rows = JsonNode.Parse(result.Output)!["rows"]!.AsArray();
        Assert.Equal(["to owners", "actordist", "postgresql"], rows.Select(row => $"{row!["system"]}"), StringComparer.Ordinal);
        Assert.All(rows, row => Assert.True((double)row!["ratios"]!["postgresql"]! > 0));
        var log = result.Error.Split('\n');
        Assert.Equal(2, log.Count(line => line.Contains("and warming it up", StringComparison.Ordinal)));
        var ourWindows = log.Where(line => line.Contains("of 2, actordist", StringComparison.Ordinal));
        Assert.Equal([true, false, false, true], ourWindows.Select(line => line.Contains("to owners", StringComparison.Ordinal)));
        Assert.Empty(Directory.GetDirectories(_home, "actordist-*"));
    }

    [Fact]
    public async Task Should_stop_PostgreSQL_when_it_is_interrupted()
    {
        RequirePostgres();
        using var script = Script.Start("scripts/bench.sh", _home, "scaling", "--no-cloud", "--no-etcd", "--warm-up", "0");
        var peerStarted = await Polling.UntilAsync(
            () => script.HasEnded || PidFileOf("peer3") is not null, TimeSpan.FromMinutes(8), TestContext.Current.CancellationToken);
        Assert.True(peerStarted && !script.HasEnded, "The benchmark did not start the PostgreSQL design.");
        ProcessIdentity[] servers = [IdentityOf("postgres"), IdentityOf("peer3")];
        Assert.All(servers, server => Assert.True(server.IsAlive));

        // The lab handles SIGTERM as it does Ctrl+C.
        script.Identity.Send(Signal.Terminate);
        var result = await script.EndAsync();

        Assert.True(result.ExitCode == 130, $"{result}");
        Assert.All(servers, server => Assert.False(server.IsAlive));
        Assert.Empty(Directory.GetDirectories(_home, "actordist-*"));

        ProcessIdentity IdentityOf(string name) => ProcessIdentity.Parse(File.ReadAllText(PidFileOf(name)!));

        string? PidFileOf(string name) => Directory.GetDirectories(_home, "actordist-bench-peer-*")
            .Select(folder => Path.Combine(folder, name, "pid"))
            .FirstOrDefault(File.Exists);
    }

    [Fact]
    public async Task Should_measure_a_lock_in_several_windows()
    {
        var result = await RunAsync("recipes --system actordist --contenders 20 --rounds 2 --seconds 1 --warm-up 1 --json");

        Assert.True(result.ExitCode == 0, $"{result}");
        var rows = JsonNode.Parse(result.Output)!["locks"]!.AsArray();
        Assert.Equal([1, 16, 20], rows.Select(row => (int)row!["contenders"]!));
        Assert.All(rows, row => Assert.True((double)row!["cyclesPerSecond"]! > 0));
        Assert.Contains("round 2 of 2", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_measure_the_quorum_store_and_DistributedData_in_alternating_turns()
    {
        var result = await RunAsync("quorum --rounds 1 --seconds 1 --warm-up 0 --json");

        Assert.True(result.ExitCode == 0, $"{result}");
        Assert.Equal(
            ["put quorum", "put quorum", "get quorum", "get quorum", "put Akka", "get Akka"],
            JsonNode.Parse(result.Output)!["stores"]!.AsArray().Select(row => $"{row!["workload"]} {$"{row["store"]}".Split(' ', '.')[0]}"),
            StringComparer.Ordinal);
    }

    [Fact]
    public async Task Should_measure_a_curve_and_draw_it()
    {
        var file = Path.Combine(_home, "curves.svg");

        var result = await RunAsync("curves --only registers --up-to 10000 --rounds 1 --warm-up 0 --json --svg", file);

        Assert.True(result.ExitCode == 0, $"{result}");
        var points = JsonNode.Parse(result.Output)!["points"]!.AsArray();
        Assert.Equal([1000, 10_000], points.Select(point => (int)point!["size"]!));
        Assert.True((double)points[1]!["makeCpuMicros"]! > 0);
        Assert.Equal(2, XDocument.Load(file).Descendants().Count(element => element.Name.LocalName is "circle"));
        Assert.Empty(Directory.GetDirectories(_home, "actordist-*"));
    }

    [Fact]
    public async Task Should_take_large_values_through_a_backup_a_hand_off_and_a_new_disk()
    {
        var result = await RunAsync("upkeep --items 100 --seconds 1 --json");

        Assert.True(result.ExitCode == 0, $"{result}");
        var steps = JsonNode.Parse(result.Output)!["steps"]!.AsArray();
        Assert.Equal(6, steps.Count);
        Assert.All(steps, step => Assert.True((double)step!["seconds"]! > 0));
    }

    [Fact]
    public async Task Should_measure_a_start()
    {
        var result = await RunAsync("start --rounds 1 --seconds 1 --warm-up 0 --json");

        Assert.True(result.ExitCode == 0, $"{result}");
        var start = JsonNode.Parse(result.Output)!["start"]!;
        Assert.All([start["readyCpuMs"], start["young"]!["opsPerSecond"], start["warm"]!["opsPerSecond"]], figure => Assert.True((double)figure! > 0));
    }

    [Fact]
    public async Task Should_measure_the_wait_of_a_client_and_of_HAProxy_after_a_kill()
    {
        await NamespaceSpec.SkipUnlessAllowedAsync(_home);
        Assert.SkipUnless(File.Exists(GuideBalancer.Program), GuideBalancer.HowToInstall);

        var result = await RunAsync("takeover --client-wait --fault kill --kills 1 --json");

        Assert.True(result.ExitCode == 0, $"{result}");
        var callers = JsonNode.Parse(result.Output)!["waits"]!.AsArray().Select(row => $"{row!["system"]}");
        Assert.Equal([Caller.Client, Caller.Balancer], callers.Take(2), StringComparer.Ordinal);
    }

    [Fact]
    public async Task Should_refuse_an_unwritable_svg_path_before_it_measures()
    {
        var result = await RunAsync("curves --svg", Path.Combine(_home, "nowhere", "curves.svg"));

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("error: --svg requires a writable file", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("transactions", "--seconds", "1.5")]
    [InlineData("upkeep", "--bytes", "64KiB")]
    [InlineData("takeover", "--nodes", "five")]
    public async Task Should_name_the_option_whose_value_is_not_an_integer(string benchmark, string option, string value)
    {
        var result = await RunAsync(benchmark, option, value);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains($"'{value}' for option '{option}'", result.Error, StringComparison.Ordinal);
    }

    /// <summary>Under root the server runs as another user, who must be able to pass through the script's TMPDIR.</summary>
    private void RequirePostgres()
    {
        Assert.SkipWhen(PostgresInstallation.Find() is null, PostgresInstallation.HowToInstall);
        if (OperatingSystem.IsLinux())
            File.SetUnixFileMode(_home, File.GetUnixFileMode(_home) | UnixFileMode.OtherExecute);
        else
            Assert.Skip("The scaling benchmark reads /proc.");
    }

    private async Task<Script.Result> RunAsync(string words, params string[] more)
    {
        using var script = Script.Start("scripts/bench.sh", _home, [.. words.Split(' '), .. more]);
        return await script.EndAsync(TimeSpan.FromMinutes(8));
    }
}
