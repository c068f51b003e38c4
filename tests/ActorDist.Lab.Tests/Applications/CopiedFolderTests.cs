using ActorDist.Harness.Applications;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class CopiedFolderTests : IDisposable
{
    private readonly TemporaryDirectory _root = new();
    private DateTime _clock = new(2026, 1, 1, 12, 0, 0, DateTimeKind.Utc);

    public void Dispose() => _root.Dispose();

    [Fact]
    public void An_update_replaces_and_deletes_only_the_copies_that_the_application_has_not_changed()
    {
        foreach (var name in (string[])["edited", "removed", "edited-by-both", "removed-but-changed", "changed", "consumed"])
            Write($"build/sub/{name}", "first");
        Update();
        foreach (var name in (string[])["own", "edited-by-both", "removed-but-changed", "changed", "added-by-both"])
            Write($"node/sub/{name}", "node");
        File.Delete(_root["node/sub/consumed"]);

        foreach (var name in (string[])["edited", "edited-by-both", "added", "added-by-both"])
            Write($"build/sub/{name}", "later");
        File.Delete(_root["build/sub/removed"]);
        File.Delete(_root["build/sub/removed-but-changed"]);

        Assert.Equal(["sub/added-by-both", "sub/edited-by-both"], Update());
        string[] expected =
        [
            "added-by-both=node", "added=later", "changed=node", "edited-by-both=node", "edited=later", "own=node",
            "removed-but-changed=node",
        ];
        Assert.Equal(expected, Contents("node/sub"));
        Assert.Empty(Update());
        Assert.Equal(expected, Contents("node/sub"));
    }

    [Fact]
    public void The_log_of_the_projects_database_is_not_put_beside_the_nodes_own_database()
    {
        Write("build/orders.db", "seed");
        Update();
        Write("node/orders.db", "node");
        Write("build/orders.db-wal", "project");

        Assert.Equal(["orders.db-wal"], Update());
        Assert.Equal(["orders.db=node"], Contents("node"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_database_whose_commits_are_only_in_its_log_stays(bool isDeleted)
    {
        Write("build/orders.db", "seed");
        Update();
        Write("node/orders.db-wal", "commits");
        Write("build/orders.db", "migrated");
        if (isDeleted)
            File.Delete(_root["build/orders.db"]);

        Update();
        Assert.Equal(["orders.db-wal=commits", "orders.db=seed"], Contents("node"));
    }

    [Fact]
    public void A_settings_file_that_an_earlier_release_copied_follows_later_builds()
    {
        Write("build/appsettings.json", "first");
        Write("node/appsettings.json", "first");
        Assert.Empty(Update());

        Write("build/appsettings.json", "later");
        Update();
        Assert.Equal(["appsettings.json=later"], Contents("node"));
    }

    [Fact]
    public void A_deleted_folder_is_filled_again()
    {
        Write("build/prices.csv", "1");
        Update();
        Directory.Delete(_root["node"], recursive: true);

        Update();
        Assert.Equal(["prices.csv=1"], Contents("node"));
    }

    [Fact]
    public void A_project_is_listed_without_its_output_and_through_links_that_may_form_a_cycle()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Creating links requires a privilege.");
        foreach (var name in (string[])["App.csproj", ".env", "bin/a", "obj/a", ".actordist/a", "web/node_modules/a", "web/bin/a"])
            Write($"app/{name}", "");
        Write("shared/a", "");
        Directory.CreateSymbolicLink(_root["app/linked"], "../shared");
        Directory.CreateSymbolicLink(_root["app/up"], "..");
        File.CreateSymbolicLink(_root["app/broken"], "missing");

        var files = FileTree.OfProject(_root["app"]).Where(entry => entry.Value is FileInfo).Select(entry => entry.Key);
        Assert.Equal([".env", "App.csproj", "linked/a", "web/bin/a"], files, StringComparer.Ordinal);
    }

    private IReadOnlyList<string> Update() => new CopiedFolder(_root["node"]).UpdateFrom(_root["build"]);

    private string[] Contents(string folder) =>
    [
        .. Directory.GetFiles(_root[folder]).Select(file => $"{Path.GetFileName(file)}={File.ReadAllText(file)}")
            .Order(StringComparer.Ordinal),
    ];

    private void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_root[file])!);
        File.WriteAllText(_root[file], text);
        _clock = _clock.AddSeconds(1);
        File.SetLastWriteTimeUtc(_root[file], _clock);
    }
}
