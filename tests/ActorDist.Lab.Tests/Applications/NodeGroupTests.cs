using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class NodeGroupTests : IDisposable
{
    private const string Groups = """
        { "args": ["all"], "groups": {
          "web": { "project": "Web", "member": false, "args": ["{seeds}"] },
          "back": { "project": "Back\\Back.csproj", "count": 2, "traffic": false, "roles": ["worker"], "env": { "Ports": "{ports}" } } } }
        """;

    private readonly TemporaryDirectory _folder = new();

    public NodeGroupTests()
    {
        foreach (var name in (string[])["Web", "Back"])
            File.WriteAllText(Path.Combine(Directory.CreateDirectory(_folder[name]).FullName, $"{name}.csproj"), "<Project />");
        File.WriteAllText(_folder["Back/actordist.json"], """{ "args": ["own"] }""");
        File.WriteAllText(_folder[AppFile.Name], Groups);
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Each_group_gets_its_own_nodes_and_settings_and_only_members_are_seeds()
    {
        var home = new ClusterHome(_folder["home"]);
        home.Save(AppPorts.Assign(AppOptions.SpecOf(Read(), count: null, freePorts: false, [])));
        var cluster = new ClusterHome(home.Folder).Spec;
        var app = cluster.App!;
        var launches = cluster.Nodes.Select(node => new AppLaunch(home.Folder, cluster, node, app.BuildOf(node.Number), cluster.Nodes))
            .ToList();

        Assert.Equal([false, true, true], cluster.Nodes.Select(node => app.IsMember(node.Number)));
        Assert.Equal([true, false, false], cluster.Nodes.Select(node => app.GetsTraffic(node.Number)));
        Assert.Equal(["all", "127.0.0.1:4054,127.0.0.1:4055"], launches[0].Arguments);
        Assert.Equal(["own", "all"], launches[2].Arguments);
        Assert.Equal(["Ports=4054,4055"], launches[2].Variables);
        Assert.EndsWith("akka.cluster.roles = [\"worker\"]", launches[2].Hocon, StringComparison.Ordinal);
        Assert.DoesNotContain("roles", launches[0].Hocon, StringComparison.Ordinal);
    }

    [Fact]
    public void A_running_cluster_rejects_another_number_of_nodes_in_a_group()
    {
        var running = Read();
        File.WriteAllText(_folder[AppFile.Name], Groups.Replace("\"count\": 2", "\"count\": 3", StringComparison.Ordinal));

        var error = Assert.Throws<ClusterException>(() => NodeGroups.WithCurrentSettings(running.Builds[0]));
        Assert.Contains("up --fresh --app", error.Message, StringComparison.Ordinal);
        Assert.Throws<ClusterException>(() => AppOptions.SpecOf(running, count: 4, freePorts: false, []));
    }

    [Theory]
    [InlineData("""{ "a": { "project": "Web", "count": 0 } }""", "groups.a.count is 0")]
    [InlineData("""{ "a": { "project": "Missing" } }""", "groups.a.project in ")]
    [InlineData("""{ "a": { "project": "Web", "member": false } }""", "At least one must form the Akka cluster")]
    [InlineData("""{ "a": { "project": "Web", "member": false, "roles": ["web"] } }""", "groups.a has roles, but is no member")]
    [InlineData("""{ "a": null }""", "has null in groups")]
    public void A_mistake_in_a_group_is_named(string groups, string expected)
    {
        File.WriteAllText(_folder[AppFile.Name], $$"""{ "groups": {{groups}} }""");

        Assert.Contains(expected, Assert.Throws<ClusterException>(Read).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_cluster_file_of_an_application_without_groups_or_dependencies_opens()
    {
        File.WriteAllText(_folder["cluster.json"], """
            { "profile": "demo", "replicas": 1, "freePorts": false, "settings": [], "cloud": null, "dashboardPort": 8080, "mutant": null,
              "nodes": [{ "name": "n1", "port": 4053, "httpPort": 9081, "http2Port": 0, "pbmPort": 9110, "appPort": 8081 }],
              "app": { "builds": [{ "project": "/a/A.csproj", "assembly": "/b/A.dll", "arguments": [], "variables": [] }],
                "arguments": [], "variables": [], "roles": [] } }
            """);

        var cluster = new ClusterHome(_folder.Path).Spec;

        Assert.Empty(cluster.App!.Dependencies);
        Assert.Equal("n1", Assert.Single(cluster.Seeds()).Name);
        Assert.Empty(new AppLaunch(_folder.Path, cluster, cluster.Nodes[0], cluster.App.Builds[0], cluster.Seeds()).Hocon);
    }

    private AppSpec Read() => new([.. NodeGroups.Find([_folder.Path]).Select(NodeGroups.WithCurrentSettings)], [], [], []);
}
