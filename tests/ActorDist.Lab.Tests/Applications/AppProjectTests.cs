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

    [Fact]
    public void A_misspelled_field_of_the_projects_file_is_named()
    {
        Write("app/actordist.json", """{ "traffic": { "route": "/orders" } }""");

        var error = Assert.Throws<ClusterException>(() => AppFile.Beside(Path.Combine(_root, "app/App.csproj")));
        Assert.Contains("$.traffic.route", error.Message, StringComparison.Ordinal);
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
        Assert.Equal([Path.Combine(_root, "n2", "program", "Job.dll"), "4053,4054,4055"], launches[1].Command.TakeLast(2));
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
