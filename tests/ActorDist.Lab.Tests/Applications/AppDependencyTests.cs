using ActorDist.Harness.Applications;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class AppDependencyTests : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(5432, "Host=localhost;Port=5432;Database=shop", "Host=127.0.0.1;Port=7;Database=shop")]
    [InlineData(5432, "User ID=me; port = 5432; Server=127.0.0.1", "User ID=me; Port=7; Server=127.0.0.1")]
    [InlineData(5432, "Host=localhost;Database=shop", "Host=127.0.0.1;Port=7;Database=shop")]
    [InlineData(5432, "journal=\"Host=localhost;Port=5432\"", "journal=\"Host=127.0.0.1;Port=7\"")]
    [InlineData(5432, "postgres://me:secret@localhost:5432/shop", "postgres://me:secret@127.0.0.1:7/shop")]
    [InlineData(1433, "Server=tcp:localhost,1433;Database=shop", "Server=tcp:127.0.0.1,7;Database=shop")]
    [InlineData(1433, "Data Source=localhost;Database=shop", "Data Source=127.0.0.1,7;Database=shop")]
    [InlineData(6379, "localhost:6379,ssl=false", "127.0.0.1:7,ssl=false")]
    [InlineData(5432, "Host=localhost;Port=5433", null)]
    [InlineData(5432, "Host=db.example.com;Port=5432", null)]
    [InlineData(5432, "Server=localhost;Database=shop", null)]
    [InlineData(5433, "Host=localhost;Database=shop", null)]
    [InlineData(5432, "localhost:54321 mylocalhost:5432", null)]
    public void Only_the_address_of_the_dependency_is_redirected(int port, string text, string? expected) =>
        Assert.Equal(expected ?? text, new AddressRedirect(new AppDependency("db", "127.0.0.1", port), "127.0.0.1", 7).Apply(text));

    [Fact]
    public void Each_node_gets_its_own_link_in_placeholders_and_in_the_settings_that_are_in_effect()
    {
        File.WriteAllText(_folder["appsettings.json"], """
            { "A": { "Db": "localhost:5432" }, "B": "localhost:5432", "C": "localhost:5432" }
            """);
        File.WriteAllText(_folder["appsettings.Development.json"], """{ "B": "elsewhere" }""");
        var cluster = ClusterOf(["c=mine", "D={host:db}/{port:db}/{n1.port:db}"]);
        var launch = new AppLaunch(_folder.Path, cluster, cluster.Nodes[1], cluster.App!.Builds[0], cluster.Seeds());
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal);

        launch.SetVariables(environment);

        var ports = cluster.Nodes.Select(node => node.NamedPorts!["db"]).Distinct().ToList();
        Assert.Equal($"127.0.0.1:{ports[1]}", environment["A__Db"]);
        Assert.Equal($"127.0.0.1/{ports[1]}/{ports[0]}", environment["D"]);
        Assert.Equal(("db", "A:Db"), Assert.Single(launch.Redirected));
    }

    [Fact]
    public void A_link_change_affects_a_dependency_only_if_it_names_it()
    {
        Assert.Equal("n1 -> n2, n2 -> n1", Links(new LinkChange("slow") { Delay = "1s" }));
        Assert.Equal("n1 -> db, n2 -> db", Links(new LinkChange("slow") { Delay = "1s", To = "db", OneWay = true }));
        Assert.Equal("n2 -> db, db -> n2", Links(new LinkChange("cut") { From = "n2", To = "db" }));

        string Links(LinkChange change) => string.Join(", ", AppLinks.FaultsOf(change, ClusterOf([])).Select(fault => fault.Link));
    }

    [Theory]
    [InlineData("db=localhost", "as HOST:PORT")]
    [InlineData("db=localhost:70000", "as HOST:PORT")]
    [InlineData("db=Host=localhost;Password=secret", "as HOST:PORT")]
    [InlineData("n2=localhost:5432", "cannot be named 'n2'")]
    public void An_invalid_dependency_is_rejected_without_repeating_its_value(string typed, string expected)
    {
        var error = Assert.Throws<ClusterException>(() => AppDependencies.Read([], [typed]));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", error.Message, StringComparison.Ordinal);
    }

    private ClusterSpec ClusterOf(string[] variables)
    {
        var build = new AppBuild("Shop.csproj", "Shop.dll", [], variables) { Content = _folder.Path };
        var app = new AppSpec([build], [], [], []) { Dependencies = AppDependencies.Read([], ["db=127.0.0.1:5432"]) };
        return AppPorts.Assign(AppOptions.SpecOf(app, count: 2, freePorts: false, []));
    }
}
