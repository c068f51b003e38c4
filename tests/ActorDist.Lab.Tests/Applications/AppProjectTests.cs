using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class AppProjectTests : IDisposable
{
    private static readonly DateTime Noon = new(2026, 1, 1, 12, 0, 0, DateTimeKind.Utc);

    private readonly string _root = Directory.CreateTempSubdirectory("actordist-project-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public void An_edit_of_the_node_is_old_code_until_it_is_built_and_started()
    {
        Write("src/ActorDist.Node/ActorDist.Node.csproj", "<Project />", Noon.AddMinutes(-9));
        var program = Write("artifacts/bin/actordist");
        Assert.Equal(Noon, OldCode.NodeChangedAt(program, _root));

        Write("src/ActorDist.Node/Program.cs", at: Noon.AddMinutes(1));
        Assert.Equal(DateTime.MaxValue, OldCode.NodeChangedAt(program, _root));

        Write("artifacts/build-Demo.stamp", at: Noon.AddMinutes(2));
        Write("artifacts/bin/actordist.dll", at: Noon.AddMinutes(3));
        Assert.Equal(Noon.AddMinutes(3), OldCode.NodeChangedAt(program, _root));

        Write("hocon/actordist.conf", at: Noon.AddMinutes(4));
        Assert.Equal(DateTime.MaxValue, OldCode.NodeChangedAt(program, _root));

        Write("artifacts/build-Cluster.stamp", at: Noon.AddMinutes(5));
        Write("artifacts/bin/hocon/actordist.conf", at: Noon.AddMinutes(4));
        Assert.Equal(Noon.AddMinutes(4), OldCode.NodeChangedAt(program, _root));
    }

    [Theory]
    [InlineData("""{ "traffic": { "route": "/orders" } }""", "at $.traffic.route. There is no field 'route'. Did you mean 'routes'?")]
    [InlineData("""{ "traffic": { "routes": "/orders" } }""", "at $.traffic.routes. Give it once, as a list")]
    [InlineData("""{ "env": { "A": "1" }, "env": { "B": "2" } }""", "at $.env. Give it once, as an object")]
    [InlineData("""{ "env": { "A": "1", "A": "2" } }""", "at $.env.A. Give it once")]
    [InlineData("""{ "env": { "Logging": { "Level": "Debug" } } }""", "at $.env.Logging. Give it once, as a string, number")]
    [InlineData("{\n  \"arguments\": [] }", "in line 2, at $.arguments. There is no field 'arguments'. Did you mean 'args'?")]
    [InlineData("""{ "groups": { "a.b": { "cuont": 2 } } }""", "Did you mean 'count'? The fields are: project, count")]
    [InlineData("""{ "check": { "occurrences": 1.5 } }""", "at $.check.occurrences. Give it once, as a whole number")]
    [InlineData("""{ "args": ["a" "b"] }""", "It is not valid JSON")]
    [InlineData("""{ "check": { "faults": [null] } }""", "has null in check.faults")]
    public void A_mistake_in_the_projects_file_is_named(string text, string cause)
    {
        Write("app/actordist.json", text);

        var error = Assert.Throws<ClusterException>(() => AppFile.Beside(Path.Combine(_root, "app/App.csproj")));
        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_projects_file_may_have_a_schema_numbers_booleans_and_an_object_as_the_body()
    {
        Write("app/actordist.json", """
            { "$schema": "x", "args": [1.50, true], "env": { "Port": 80 }, "traffic": { "body": { "id": "{id}", /* one */ "n": 1, } } }
            """);

        var file = AppFile.Beside(Path.Combine(_root, "app/App.csproj"));
        Assert.Equal(["1.50", "true"], file.Args);
        Assert.Equal(["Port=80"], file.Variables);
        Assert.Equal("""{"id":"{id}","n":1}""", file.Traffic.Body);
    }

    [Fact]
    public void Each_node_keeps_its_own_named_ports_and_an_added_node_gets_new_ones()
    {
        var app = new AppSpec([new AppBuild("Web.csproj", "Web.dll", ["{port:grpc}", "{{port:other}}"], [])], [], [], []);
        NodeSpec[] nodes = [NodeSpec.WithDefaultPorts(1).ForApplication()];
        var first = AppPorts.Assign(new ClusterSpec("demo", 1, FreePorts: false, [], nodes) { App = app });
        var grown = first.With("n2");

        Assert.Equal(first.Nodes[0].Ports, grown.Nodes[0].Ports);
        Assert.Equal(14, grown.Nodes.SelectMany(node => node.Ports).Distinct().Count());
        Assert.DoesNotContain(9110, grown.Nodes[0].Ports);
        var launch = new AppLaunch(_root, grown, grown.Nodes[1], app.Builds[0], nodes);
        var ports = grown.Nodes[1].NamedPorts!;
        Assert.Equal([$"{ports["grpc"]}", "{port:other}"], launch.Arguments);
        Assert.Contains($"akka.management.http.port = {ports["management"]}\n", launch.Hocon, StringComparison.Ordinal);
        Assert.EndsWith($"petabridge.cmd.port = {ports["petabridge"]}", launch.Hocon, StringComparison.Ordinal);
    }

    [Fact]
    public void The_nodes_take_turns_to_run_the_projects_with_their_own_ports_and_roles()
    {
        AppBuild[] builds =
            [new("Web.csproj", "Web.dll", ["{number}", "{http}", "{seeds}"], []), new("Job.csproj", "Job.dll", [], [])];
        var app = new AppSpec(builds, ["{ports}"], ["PORT={port}"], ["n2=job, slow"]);
        NodeSpec[] nodes = [.. Enumerable.Range(1, 3).Select(number => NodeSpec.WithDefaultPorts(number).ForApplication())];
        var cluster = new ClusterSpec("demo", 3, FreePorts: false, ["a=${b}-{name}"], nodes) { App = app };
        var launches = Array.ConvertAll(nodes, node => new AppLaunch(_root, cluster, node, app.BuildOf(node.Number), nodes[..2]));

        Assert.Equal(["1", "8081", "127.0.0.1:4053", "4053,4054,4055"], launches[0].Arguments);
        string[] expected = [Path.Combine(_root, "n2", "program", "Job.dll"), "4053,4054,4055"];
        Assert.Equal(expected, launches[1].Command.TakeLast(2), StringComparer.Ordinal);
        Assert.Equal(["3", "8083", "127.0.0.1:4053,127.0.0.1:4054", "4053,4054,4055"], launches[2].Arguments);
        Assert.Equal(["PORT=4054"], launches[1].Variables);
        Assert.Equal("a=${b}-n1", launches[0].Hocon);
        Assert.Equal("akka.cluster.roles = [\"job\", \"slow\"]\na=${b}-n2", launches[1].Hocon);
    }

    [Fact]
    public void A_cluster_of_ActorDist_nodes_stores_no_field_of_an_application()
    {
        var home = new ClusterHome(_root);
        home.Save(ClusterSpec.Of(1, "demo", freePorts: false, []));

        Assert.DoesNotContain("\"app", File.ReadAllText(home.SpecFile), StringComparison.Ordinal);
    }

    [Fact]
    public void The_cause_of_a_failed_start_is_shown_even_if_a_shutdown_follows_it()
    {
        string[] log =
        [
            "System.TimeoutException: from an earlier start",
            $"{AgentSettings.StartLine} n1",
            "Npgsql.NpgsqlException: no database",
            .. Enumerable.Repeat("   at Shop.Start()", 40),
            .. Enumerable.Range(1, 30).Select(phase => $"info: shutdown phase {phase}"),
        ];

        var shown = AppLog.Explain(log).ToList();
        Assert.Equal(["Npgsql.NpgsqlException: no database", "...", "info: shutdown phase 25"], shown[..3]);
        Assert.Equal("info: shutdown phase 30", shown[^1]);
    }

    private string Write(string file, string text = "", DateTime? at = null)
    {
        var path = Path.GetFullPath(file, _root);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        File.SetLastWriteTimeUtc(path, at ?? Noon);
        return path;
    }
}
