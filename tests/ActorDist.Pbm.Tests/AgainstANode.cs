using System.Text.Json;
using ActorDist.Management.Pbm;
using ActorDist.Node.Configuration;
using ActorDist.Node.Tests.Commands;
using Akka.Actor;
using Akka.Event;
using Xunit;

namespace ActorDist.Pbm.Tests;

[Slow]
public sealed class AgainstANode(AgainstANode.Host fixture) : IClassFixture<AgainstANode.Host>
{
    public sealed class Host : IAsyncLifetime
    {
        public PbmHost Door { get; private set; } = null!;

        public async ValueTask InitializeAsync() => Door = await PbmHost.StartAsync();

        public ValueTask DisposeAsync() => Door.DisposeAsync();
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Self => Akka.Cluster.Cluster.Get(fixture.Door.System).SelfAddress.ToString();

    private async Task<(int Code, string Output, string Errors)> Pbm(params string[] arguments)
    {
        using var output = new StringWriter { NewLine = "\n" };
        using var errors = new StringWriter { NewLine = "\n" };
        var code = await PbmApp.RunAsync([fixture.Door.Address, .. arguments], output, errors, Cancel);
        return (code, output.ToString(), errors.ToString());
    }

    [Fact]
    public async Task Cluster_show_prints_rows_in_the_format_of_Petabridge_Cmd()
    {
        var (code, output, errors) = await Pbm("cluster", "show");
        Assert.Equal((0, ""), (code, errors));
        Assert.Equal($"{Self} | [name-n1,replica] | up |  | 1.2.3\nCount: 1 nodes\n", output);
    }

    [Fact]
    public async Task A_table_has_names_below_its_headers_and_leaves_json_alone()
    {
        var lines = (await Pbm("cluster", "show", "--format", "table")).Output.Split('\n');
        foreach (var (header, cell) in new[] { ("NODE", "n1 "), ("STATUS", "up "), ("ROLES", "replica "), ("NOTES", "leader, oldest") })
            Assert.StartsWith(cell, lines[1][lines[0].IndexOf(header, StringComparison.Ordinal)..], StringComparison.Ordinal);
        Assert.Equal("n1\n", (await Pbm("--format=table", "cluster", "leader")).Output);
        Assert.Equal(await Pbm("--json", "cluster", "show"), await Pbm("--json", "--format=table", "cluster", "show"));
        Assert.Equal(2, (await Pbm("--format=yaml", "cluster", "show")).Code);
    }

    [Fact]
    public async Task Json_output_is_one_document_with_the_same_data()
    {
        var (code, output, _) = await Pbm("cluster", "show", "--json");
        Assert.Equal(0, code);
        using var json = JsonDocument.Parse(output);
        Assert.Equal(1, json.RootElement.GetProperty("count").GetInt32());
        Assert.Equal(Self, json.RootElement.GetProperty("members")[0].GetProperty("address").GetString());
        Assert.Equal("up", json.RootElement.GetProperty("members")[0].GetProperty("status").GetString());
    }

    [Fact]
    public async Task The_outcomes_option_selects_detailed_exit_codes()
    {
        string[] refused = ["system", "config", "--path", "nope"];
        Assert.Equal(1, (await Pbm(refused)).Code);
        Assert.Equal(6, (await Pbm(["--outcomes", .. refused])).Code);
        Assert.Equal(6, (await Pbm([.. refused, "--outcomes"])).Code);
        Assert.Equal(0, (await Pbm("--outcomes", "cluster", "show")).Code);
        Assert.Equal(2, (await Pbm("--outcomes", "cluster", "nope")).Code);
    }

    [Theory]
    [InlineData(new[] { "nope", "show" }, "unknown palette 'nope'")]
    [InlineData(new[] { "cluster", "nope" }, "unknown command 'cluster nope'")]
    [InlineData(new[] { "cluster", "show", "-x" }, "unknown switch '-x'")]
    [InlineData(new[] { "cluster-sharding", "region-stats" }, "needs -r")]
    [InlineData(new[] { "cluster", "down", "-a" }, "needs a value")]
    [InlineData(new[] { "--timeout", "never", "cluster", "show" }, "--timeout takes")]
    public async Task An_invalid_command_line_exits_with_2_and_names_the_mistake(string[] arguments, string error)
    {
        var (code, output, errors) = await Pbm(arguments);
        Assert.Equal((2, ""), (code, output));
        Assert.Contains(error, errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refused_command_exits_with_1()
    {
        var (code, _, errors) = await Pbm("cluster", "down", "-a", "127.0.0.1:1");
        Assert.Equal(1, code);
        Assert.Contains("no member has the address '127.0.0.1:1'", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Downing_a_reachable_member_requires_force()
    {
        foreach (var arguments in new string[][] { ["cluster", "down"], ["cluster", "down", "-a", Self] })
        {
            var (code, _, errors) = await Pbm(arguments);
            Assert.Equal(1, code);
            Assert.Contains("n1 is reachable. Use leave", errors, StringComparison.Ordinal);
            Assert.Contains("--force", errors, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_stream_that_outlasts_its_time_out_exits_with_4_after_its_rows()
    {
        var (code, output, errors) = await Pbm("cluster", "tail", "--timeout", "1");
        Assert.Equal(4, code);
        Assert.Contains($"{Self} | up", output, StringComparison.Ordinal);
        Assert.Contains("within 1 s", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cancelling_a_stream_exits_with_0_and_the_host_stops_the_command()
    {
        using var interrupted = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        using var output = new SignallingWriter("| up");
        using var errors = new StringWriter { NewLine = "\n" };
        var run = PbmApp.RunAsync([fixture.Door.Address, "cluster", "tail"], output, errors, interrupted.Token);
        await output.Seen.WaitAsync(TimeSpan.FromSeconds(10), Cancel);
        await interrupted.CancelAsync();
        Assert.Equal(0, await run);
        Assert.Equal("", errors.ToString());
    }

    [Fact]
    public async Task Watching_shows_an_answer_again_when_it_has_changed()
    {
        using var interrupted = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        using var output = new SignallingWriter("first line");
        using var errors = new StringWriter { NewLine = "\n" };
        var log = Akka.Event.Logging.GetLogger(fixture.Door.System, "watched");
        log.Info("first line");
        var run = PbmApp.RunAsync([fixture.Door.Address, "--watch=0.1", "log", "peek", "-n", "1000"], output, errors, interrupted.Token);
        await output.Seen.WaitAsync(TimeSpan.FromSeconds(10), Cancel);
        var second = output.Expect("second line");
        log.Info("second line");
        await second.WaitAsync(TimeSpan.FromSeconds(10), Cancel);
        await interrupted.CancelAsync();
        Assert.Equal((0, ""), (await run, errors.ToString()));
    }

    [Theory]
    [InlineData("already streams", "cluster", "tail", "--watch")]
    [InlineData("0.1 to 3600, not '0'", "--watch=0", "cluster", "show")]
    [InlineData("unknown command 'cluster nope'", "--watch", "cluster", "nope")]
    public async Task An_invalid_watch_option_exits_with_2(string error, params string[] arguments)
    {
        var (code, output, errors) = await Pbm(arguments);
        Assert.Equal((2, ""), (code, output));
        Assert.Contains(error, errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rejection_with_json_output_has_an_error_field()
    {
        var (code, output, _) = await Pbm("cluster", "down", "-a", "127.0.0.1:1", "--json");
        Assert.Equal(1, code);
        using var json = JsonDocument.Parse(output);
        Assert.Contains("no member", json.RootElement.GetProperty("error").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_number_names_the_offending_byte()
    {
        using var file = new ScratchFile("5\n"u8.ToArray());
        var (code, _, errors) = await Pbm("log", "peek", $"-n@{file.Path}");
        Assert.Equal(1, code);
        Assert.Contains(@"not '5\n': byte 2 of 2 is 0x0A (a line feed), which is not a digit", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_all_option_queries_every_node_and_names_the_unreachable_one()
    {
        fixture.Door.Nodes = [new CommandNode("n1", Self, fixture.Door.Address), new CommandNode("n2", "akka.tcp://x@y:1", "127.0.0.1:1")];
        try
        {
            var (code, output, errors) = await Pbm("cluster", "leader", "--all");
            Assert.Equal(3, code);
            Assert.Equal($"[n1] {Self}\n", output);
            Assert.StartsWith("[n2] error: cannot connect to 127.0.0.1:1", errors, StringComparison.Ordinal);
        }
        finally
        {
            fixture.Door.Nodes = [];
        }
    }

    [Fact]
    public async Task A_script_stops_at_the_first_line_that_fails()
    {
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, "# a comment\n\ncluster leader\ncluster nope\ncluster leader\n", Cancel);
        try
        {
            var (code, output, errors) = await Pbm("-f", file);
            Assert.Equal(2, code);
            Assert.Equal($"{Self}\n", output);
            Assert.Contains("stopped at line 4", errors, StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Theory]
    [InlineData(new[] { "--help" }, "Exit codes:")]
    [InlineData(new[] { "cluster", "--help" }, "down-unreachable")]
    [InlineData(new[] { "help", "cluster", "leave" }, "--wait")]
    [InlineData(new[] { "cluster", "leave", "--help" }, "Example:")]
    public async Task Help_answers_at_each_level(string[] arguments, string text)
    {
        var (code, output, _) = await Pbm(arguments);
        Assert.Equal(0, code);
        Assert.Contains(text, output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Help_with_an_address_offers_only_the_palettes_of_that_host()
    {
        var (code, output, errors) = await Pbm("help");

        Assert.Equal((0, ""), (code, errors));
        Assert.Contains("\n  cluster-sharding ", output, StringComparison.Ordinal);
        Assert.DoesNotMatch("autoscale|register put|quorum", output);
    }

    [Fact]
    public async Task Region_stats_marks_the_coordinator_and_find_entity_does_not_start_it()
    {
        await fixture.Door.Region.Ask<string>("req-1", TimeSpan.FromSeconds(20), Cancel);
        var (_, stats, _) = await Pbm("cluster-sharding", "region-stats", "-r", "request");
        Assert.Equal($"{Self} | [name-n1,replica] | up |  | 1.2.3 [coordinator](request) | shards: 1 | entities: 1\n", stats);

        var (_, found, _) = await Pbm("cluster-sharding", "find-entity", "-r", "request", "-e", "req-1");
        Assert.Contains($"| {Self} | running | whole cluster, 1 regions answered", found, StringComparison.Ordinal);

        var (_, absent, _) = await Pbm("cluster-sharding", "find-entity", "-r", "request", "-e", "req-not-there");
        Assert.Matches("no home|not running", absent);
        var (_, after, _) = await Pbm("cluster-sharding", "region-stats", "-r", "request");
        Assert.Equal(stats, after);
    }

    [Fact]
    public async Task The_config_command_masks_secrets()
    {
        var (code, output, _) = await Pbm("system", "config", "-p", "petabridge.cmd");
        Assert.Equal((0, "petabridge.cmd.token = ***\n"), (code, output));
        var (_, all, _) = await Pbm("system", "config", "--json");
        Assert.DoesNotContain("not-for-eyes", all, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/")]
    [InlineData("akka://{0}")]
    [InlineData("akka://{0}/")]
    public async Task The_hierarchy_can_start_at_the_root(string start)
    {
        var path = start.Replace("{0}", fixture.Door.System.Name, StringComparison.Ordinal);

        var (code, output, errors) = await Pbm("actor", "hierarchy", "-s", path, "-d", "1");

        Assert.Equal((0, ""), (code, errors));
        Assert.Contains("/system/cluster\n", output, StringComparison.Ordinal);
        Assert.Contains("/user/petabridge.cmd\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_hierarchy_includes_the_callers_own_session()
    {
        var (code, output, _) = await Pbm("actor", "hierarchy", "-s", "/user/petabridge.cmd", "-d", "2");
        Assert.Equal(0, code);
        Assert.Contains("/user/petabridge.cmd/127.0.0.1%3A", output, StringComparison.Ordinal);
        Assert.EndsWith("/actor\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_hierarchy_beyond_the_limit_says_that_it_is_truncated()
    {
        var actors = Enumerable.Range(0, 20_000).Select(_ => fixture.Door.System.ActorOf(Props.Empty)).ToList();
        var (code, output, errors) = await Pbm("actor", "hierarchy", "-s", "/user", "-d", "1");
        actors.ForEach(fixture.Door.System.Stop);
        Assert.Equal((0, 20_000), (code, output.Count('\n')));
        Assert.Contains("truncated at 20000 rows", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Log_peek_shows_what_the_actor_system_logged()
    {
        Akka.Event.Logging.GetLogger(fixture.Door.System, "spec").Info("a line to find");
        var (code, output, _) = await Pbm("log", "peek", "-n", "1000");
        Assert.Equal(0, code);
        Assert.Contains("| info | spec", output, StringComparison.Ordinal);
        Assert.Contains("a line to find", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_token_option_works_before_and_after_the_command()
    {
        await using var host = await PbmHost.StartAsync(new PbmListenerOptions { Token = "secret" });
        foreach (var line in (string[][])[["--token", "secret", host.Address, "cluster", "status"], [host.Address, "cluster", "status", "--token", "secret"]])
            Assert.Equal(0, await PbmApp.RunAsync(line, TextWriter.Null, TextWriter.Null, Cancel));
        using var errors = new StringWriter { NewLine = "\n" };
        Assert.Equal(3, await PbmApp.RunAsync([host.Address, "cluster", "status", "--token", "wrong"], TextWriter.Null, errors, Cancel));
        Assert.Contains("the token is missing or wrong", errors.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_line_of_a_script_may_name_its_node_and_begin_with_pbm()
    {
        using var file = new ScratchFile("\ufeffpbm cluster leader\r\n  pbm 127.0.0.1:1 cluster leader\r\n"u8.ToArray());
        var (code, output, errors) = await Pbm("-f", file.Path);
        Assert.Equal((3, $"{Self}\n"), (code, output));
        Assert.Contains("cannot connect to 127.0.0.1:1", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refused_connection_exits_with_3()
    {
        using var errors = new StringWriter { NewLine = "\n" };
        Assert.Equal(3, await PbmApp.RunAsync(["127.0.0.1:1", "cluster", "show"], TextWriter.Null, errors, Cancel));
        Assert.Contains("cannot connect to 127.0.0.1:1", errors.ToString(), StringComparison.Ordinal);
    }
}
