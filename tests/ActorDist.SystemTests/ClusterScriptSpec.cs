using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>Runs the commands of cluster.sh on a new cluster, and checks its errors for invalid use.</summary>
[FullTier]
public sealed class ClusterScriptSpec : IAsyncLifetime
{
    private static readonly string[] Options =
        ["--free-ports", "--profile", "lab", .. TestProfile.Settings(Downing.OnCrash).SelectMany(setting => new[] { "--set", setting })];

    private static readonly string Scripts = Path.Combine(Script.Root, "scripts");

    private readonly string _home = Directory.CreateTempSubdirectory("actordist-script-").FullName;

    private ClusterHome Home => new(_home);

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(Home).KillAllAsync();
        NodeLogs.KeepAndDelete(_home);
    }

    [Fact]
    public async Task Should_start_break_heal_and_stop_a_cluster()
    {
        await DoneAsync("3 nodes are up", ["up", "3", .. Options]);
        var started = Home.Nodes.Select(node => node.Identity!.Value).ToArray();
        Assert.All(started, process => Assert.True(process.IsAlive));

        await DoneAsync("The cluster is up: n1, n2, n3", "up", "3");
        var changed = await Script.RunAsync("scripts/cluster.sh", _home, "up", "2", "--free-ports", "--profile", "stage");
        Assert.Contains("Warning: --profile cannot change", changed.Error);
        Assert.Contains("does not stop n3", changed.Error);
        Assert.Equal(started, Home.Nodes.Select(node => node.Identity!.Value));

        await RefusedAsync("No traffic has run", "traffic", "--stop");

        await DoneAsync("n2 is paused", "pause", "n2");
        Assert.Equal("paused", (await StatusAsync("n2")).GetProperty("process").GetString());
        await RefusedAsync("n2 is paused and cannot leave", "stop", "n2");
        await DoneAsync("n2 has resumed", "resume", "n2");
        await RefusedAsync("n2 is not paused", "resume", "n2");

        await DoneAsync("n3 is dead", "kill", "n3");
        Assert.Equal(JsonValueKind.Null, (await StatusAsync("n3")).GetProperty("pid").ValueKind);
        await RefusedAsync("n3 does not run", "kill", "n3");
        await DoneAsync("n3 is up", "start", "n3");
        await RefusedAsync("n3 runs already", "start", "n3");

        await DoneAsync("n4 is up", "start", "n4");
        var joined = await StatusAsync("n4");
        Assert.Equal("Up", joined.GetProperty("member").GetString());
        Assert.True(joined.GetProperty("residentMebibytes").GetDouble() > 0);
        await DoneAsync("n4 has left", "stop", "n4");

        await DoneAsync(" info ", "logs", "n1");
        await DoneAsync("n4: ended: it left the cluster.", "status");
        var last = Home.Alive.Select(node => node.Identity!.Value).ToArray();
        Assert.Equal(3, last.Length);
        await DoneAsync("3 nodes ended", "down");
        Assert.All(last, process => Assert.False(process.IsAlive));
        await DoneAsync("No node is running", "down");

        // One replica of three has no majority, and the script must say so at once.
        await RefusedAsync(
            "holds a cluster of 3 replicas, n1, n2, n3, and more than half of them must run; n1 would. "
            + $"Start them all: {Scripts}/cluster.sh up 3",
            ["up", "1", .. Options]);
        Assert.Empty(Home.Alive);
        await DoneAsync("n2 is running and waiting for its peers", "start", "n2");
        await DoneAsync("Started n1, n3, n4.", "up");
        await DoneAsync("4 nodes ended", "down");
        await DoneAsync("2 of 3 replicas are available", ["up", "2", .. Options]);
        await DoneAsync("Unavailable: registers", "kill", "n2");
        var unreported = await Script.RunAsync("scripts/cluster.sh", _home, "kill", "n1", "--no-wait");
        Assert.Equal((0, $"n1 is dead. Bring it back with: {Scripts}/cluster.sh start n1"), (unreported.ExitCode, unreported.LastLine));
    }

    [Theory]
    [InlineData("1 to 25 nodes; 0 were asked for", "up", "0")]
    [InlineData("1 to 25 nodes; 26 were asked for", "up", "26")]
    [InlineData("'five'", "up", "five")]
    [InlineData("'fast' not recognized", "up", "3", "--profile", "fast")]
    [InlineData("There is no cluster", "kill", "n1")]
    [InlineData("There is no cluster", "start", "n1")]
    [InlineData("There is no cluster", "status")]
    [InlineData("There is no cluster", "traffic")]
    [InlineData("There is no cluster", "traffic", "--stop")]
    [InlineData("--rate must be 1 to 1000; it is 0", "traffic", "--rate", "0")]
    [InlineData("Name the nodes to kill", "kill")]
    [InlineData("'break'", "break")]
    public Task Should_reject_an_invalid_command_with_a_reason(string what, params string[] arguments) => RefusedAsync(what, arguments);

    [Fact]
    public async Task Should_name_the_log_of_a_node_that_does_not_start_and_leave_nothing_behind()
    {
        await RefusedAsync("/n1/console.log", "up", "1", "--free-ports", "--set", "actordist.no-such-setting=1");
        Assert.Empty(Home.Alive);
    }

    [Fact]
    public async Task Should_warn_if_added_nodes_are_not_replicas()
    {
        await DoneAsync("are up", ["up", "1", .. Options]);
        await DoneAsync("", "down");

        var grown = await Script.RunAsync("scripts/cluster.sh", _home, ["up", "2", .. Options]);

        Assert.True(grown.ExitCode == 0, $"{grown}");
        Assert.Contains($"run: {Scripts}/pbm replicas add -n n2", grown.Output);
    }

    [Fact]
    public async Task Should_keep_fewer_replicas_than_nodes_across_a_restart()
    {
        await DoneAsync("2 nodes are up", ["up", "2", "--replicas", "1", .. Options]);
        await DoneAsync("", "down");
        await DoneAsync("2 nodes are up", ["up", "2", .. Options]);

        Assert.Equal(["n1"], (await Home.Node("n2").Client.ReplicasAsync(TestContext.Current.CancellationToken)).Replicas);
        await RefusedAsync("only to a new cluster", "up", "2", "--replicas", "2");
    }

    [Fact]
    public async Task Should_end_what_it_started_when_it_is_interrupted()
    {
        using var up = Script.Start("scripts/cluster.sh", _home, "up", "3", "--free-ports");
        await Eventually.HoldsAsync(() => Home.Alive.Count > 0);

        up.Identity.Send(Signal.Terminate);
        Assert.NotEqual(0, (await up.EndAsync()).ExitCode);
        Assert.NotEmpty(Home.Nodes);
        Assert.Empty(Home.Alive);
    }

    private async Task DoneAsync(string expected, params string[] arguments)
    {
        var result = await Script.RunAsync("scripts/cluster.sh", _home, arguments);
        Assert.True(result.ExitCode == 0, $"{string.Join(' ', arguments)}: {result}");
        Assert.Contains(expected, result.Output);
    }

    private async Task RefusedAsync(string expected, params string[] arguments)
    {
        var result = await Script.RunAsync("scripts/cluster.sh", _home, arguments);
        Assert.True(result.ExitCode != 0, $"{string.Join(' ', arguments)}: {result}");
        Assert.Contains(expected, result.Error);
    }

    private async Task<JsonElement> StatusAsync(string name)
    {
        var result = await Script.RunAsync("scripts/cluster.sh", _home, "status", "--json");
        using var status = JsonDocument.Parse(result.LastLine);
        return status.RootElement.GetProperty("nodes").EnumerateArray()
            .Single(node => node.GetProperty("name").ValueEquals(name)).Clone();
    }
}
