using System.Text.Json.Nodes;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary><c>cluster.sh up --app</c> and <c>restart</c> in a terminal.</summary>
[FullTier]
public sealed class ApplicationSpec : IAsyncDisposable
{
    private const string NoSuspicion = "--set akka.cluster.failure-detector.acceptable-heartbeat-pause=10m";

    private readonly Presenter _user = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Fact]
    public async Task A_restart_loads_an_edit_one_node_at_a_time_and_a_bad_edit_leaves_the_cluster_serving()
    {
        using var app = SampleApplication.PlainAkka();
        await _user.TypeAsync($"cluster.sh up 3 --free-ports {NoSuspicion} --app", app.Folder);
        var first = Processes();
        Assert.Empty(await OldCodeAsync());

        app.SetVersion("second", startCode: "not C#");
        Assert.Equal(["n1", "n2", "n3"], await OldCodeAsync());
        await FailsAsync("cluster.sh restart", "Extra.cs(7,");
        await FailsAsync("cluster.sh up --fresh", "does not build");
        Assert.Equal(first, Processes());

        app.SetVersion("second", startCode: """throw new InvalidOperationException("The licence is missing.");""");
        await FailsAsync("cluster.sh restart", "InvalidOperationException: The licence is missing.");
        Assert.Equal(2, Processes().Intersect(first).Count());
        await _user.TypeAsync("cluster.sh traffic --seconds 1 --route /version --expect first");

        app.SetVersion("second");
        var restarted = JsonNode.Parse((await RestartOneAtATimeAsync("cluster.sh restart --json")).Output)!;
        Assert.Equal("n1", $"{restarted["restarted"]![2]}");
        Assert.Empty(Processes().Intersect(first));
        Assert.Empty(await OldCodeAsync());
        await _user.TypeAsync("cluster.sh traffic --seconds 1 --route /version --expect second");

        await FailsAsync("cluster.sh traffic --seconds 1 --route /version --expect first", "10 of 10 answers did not contain first");
        await FailsAsync("cluster.sh traffic --seconds 1 --route /missing", "GET /missing on n");
        await _user.TypeAsync("cluster.sh down");
        await FailsAsync("cluster.sh up 3", "holds a cluster of Sample");
    }

    [Fact]
    public async Task A_console_program_without_Akka_Hosting_needs_one_line_only_with_stock_Akka()
    {
        using var app = SampleApplication.Worker(FreePorts.Next());
        var withoutLine = $"cluster.sh up 2 --free-ports --app {app.Folder} --env IGNORES_LAB=1";
        await FailsAsync($"{withoutLine} --stock-akka", "add before ActorSystem.Create");
        await _user.TypeAsync(withoutLine);
        await _user.TypeAsync("cluster.sh down");

        var options = "--arg {name}:{port} --env COLOUR=red{number} --set worker.greeting=hello-{name} --role n2=crawler,indexer";
        options += " --env PBM_SECRET=own-token";
        var started = await _user.TypeAsync($"cluster.sh up 2 --free-ports {options} --app", app.Folder);
        Assert.Contains("no HTTP on port", started, StringComparison.Ordinal);
        var second = _user.Home.Node("n2");
        var seen = await File.ReadAllTextAsync(Path.Combine(second.DataFolder, "seen.txt"), Cancellation);
        Assert.Equal($"n2:{second.Spec.Port} red2 hello-n2 True, borrowed nothing", seen);
        Assert.Equal(3, (await _user.TryAsync("pbm --token wrong cluster show")).ExitCode);
        var members = await _user.TypeAsync("pbm --token own-token cluster show");
        Assert.Matches(@$"{_user.Home.Node("n1").Spec.Port} \| \[own\] \| up", members);
        Assert.Matches(@$"{second.Spec.Port} \| \[crawler, ?indexer\] \| up", members);

        // The failure detector is off, so only a graceful leave can remove the member.
        Assert.Contains("n2 is no longer a member", await _user.TypeAsync("cluster.sh stop n2"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restart_of_ActorDist_nodes_keeps_their_data()
    {
        await _user.TypeAsync(Presenter.Up("3"));
        await _user.TypeAsync("pbm register put -k greeting -v hello");
        await FailsAsync("cluster.sh traffic --route /orders", "--route applies only to a cluster that was started with --app");
        var first = Processes();
        Assert.Empty(await OldCodeAsync());

        var beforeTheBuild = File.GetLastWriteTimeUtc(NodeProcess.Executable).AddDays(-1);
        File.SetLastWriteTimeUtc(Path.Combine(_user.Home.Folder, "n2", "pid"), beforeTheBuild);
        Assert.Equal(["n2"], await OldCodeAsync());
        await RestartOneAtATimeAsync("cluster.sh restart");

        Assert.Empty(Processes().Intersect(first));
        Assert.Empty(await OldCodeAsync());
        Assert.Contains("hello", await _user.TypeAsync("pbm register get -k greeting"), StringComparison.Ordinal);
        await _user.TypeAsync("cluster.sh pause n3");
        await FailsAsync("cluster.sh restart", "n3 is paused");
    }

    private List<ProcessIdentity?> Processes() => [.. _user.Home.Running.Select(node => node.Identity)];

    /// <summary>Watches the processes meanwhile: two of the three must run at every moment.</summary>
    private async Task<Script.Result> RestartOneAtATimeAsync(string command)
    {
        var restart = _user.TryAsync(command);
        var fewest = int.MaxValue;
        while (!restart.IsCompleted)
        {
            fewest = Math.Min(fewest, Processes().Count);
            await Task.Delay(TimeSpan.FromMilliseconds(50), Cancellation);
        }

        var result = await restart;
        Assert.Equal(0, result.ExitCode);
        Assert.InRange(fewest, 2, 3);
        Assert.Equal(3, Processes().Count);
        return result;
    }

    private async Task<string[]> OldCodeAsync()
    {
        var nodes = JsonNode.Parse((await _user.TryAsync("cluster.sh status --json")).Output)!["nodes"]!.AsArray();
        return [.. nodes.Where(node => node!["runsOldCode"]!.GetValue<bool>()).Select(node => $"{node!["name"]}")];
    }

    private async Task FailsAsync(string command, string expected)
    {
        var result = await _user.TryAsync(command);
        Assert.Contains(expected, result.Error + result.Output, StringComparison.Ordinal);
        Assert.Equal(1, result.ExitCode);
    }
}
