using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class HomeContentsTests : IDisposable
{
    private static readonly ProcessIdentity Running = ProcessIdentity.Of(Environment.ProcessId)!.Value;
    private static readonly ProcessIdentity Ended = new(int.MaxValue, StartTicks: 1);

    private readonly TemporaryDirectory _folder = new();
    private readonly ClusterHome _home;

    public HomeContentsTests()
    {
        _home = new ClusterHome(_folder.Path);
        _home.Save(ClusterSpec.Of(1, "lab", freePorts: false, []));
        Write($"{Ended}", "n1/pid", "n5/pid", "cloud/pid", "dashboard/pid");
        Write("", "n1/data/identity", "n5/data/identity", "cloud/data/cloud.db", "faults.json");
    }

    private AppSpec App => new([new AppBuild("App.csproj", _folder["build/App.dll"], [], [])], [], [], []);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_fresh_start_deletes_only_the_files_of_the_launcher()
    {
        string[] users = ["notes.txt", "n1/backup.tar", "n2/pid", "n2/data/thesis.tex", "dashboard/data/sales.csv"];
        Write("4711", users);

        HomeContents.Delete(_home);

        Assert.Equivalent(users.Append(".gitignore").Select(file => Path.GetFullPath(_folder[file])), Files(), strict: true);
    }

    [Fact]
    public void A_fresh_start_keeps_the_backups_and_can_start_beside_them()
    {
        Write("", "n1/data/backups/monday.backup", "n1/data/storage/0.journal");

        HomeContents.Delete(_home);

        string[] kept = [".gitignore", "n1/data/backups/monday.backup"];
        Assert.Equivalent(kept.Select(file => Path.GetFullPath(_folder[file])), Files(), strict: true);
        HomeContents.RequireNoForeignData(_home, ClusterSpec.Of(1, "lab", freePorts: false, []));
    }

    [Fact]
    public void A_fresh_start_deletes_an_applications_own_backups_but_not_those_of_the_node_before_it()
    {
        Write("{ \"runtimeOptions\": {} }", "n1/data/backups/monday.backup", "build/App.runtimeconfig.json");
        HomeContents.Delete(_home);
        new AppFolders(_folder["n1"]).Install(new AppBuild("App.csproj", _folder["build/App.dll"], [], []));
        Write($"{Ended}", "n1/pid", "n1/data/backups/orders.zip");

        HomeContents.Delete(_home);

        string[] kept = [".gitignore", "build/App.runtimeconfig.json", "n1/data/backups/monday.backup"];
        Assert.Equivalent(kept.Select(file => Path.GetFullPath(_folder[file])), Files(), strict: true);
    }

    [Theory]
    [InlineData("app-shared/orders.db")]
    [InlineData("n2/program/Main.cs")]
    public void An_application_does_not_start_in_a_folder_of_the_users_that_a_fresh_start_would_delete(string file)
    {
        Write("", file);
        var spec = ClusterSpec.Of(2, "lab", freePorts: false, []) with { App = App };

        var error = Assert.Throws<ClusterException>(() => HomeContents.RequireNoForeignData(_home, spec));

        Assert.Contains(Path.GetDirectoryName(Path.GetFullPath(_folder[file]))!, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_application_never_gets_the_backups_of_a_node_even_if_earlier_ones_are_still_set_aside()
    {
        Write("{ \"runtimeOptions\": {} }", "n1/data/backups/monday.backup", "n1/actordist-backups/old", "build/App.runtimeconfig.json");
        HomeContents.Delete(_home);

        var error = Assert.Throws<ClusterException>(() => new AppFolders(_folder["n1"]).Install(App.Builds[0]));

        Assert.Contains("actordist-backups", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    public void The_home_becomes_private_unless_it_holds_other_folders()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no file modes.");
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        const UnixFileMode Open = Private | UnixFileMode.OtherRead | UnixFileMode.OtherExecute;
        Write("", "own/n1/console.log", "shared/n1/console.log", "shared/website/index.html");
        string[] folders = [_folder["own"], _folder["shared"], _folder["shared/n1"], _folder["shared/website"]];
        Array.ForEach(folders, folder => File.SetUnixFileMode(folder, Open));

        new ClusterHome(_folder["own"]).Lock().Dispose();
        new ClusterHome(_folder["shared"]).Lock().Dispose();

        Assert.Equal([Private, Open, Private, Open], folders.Select(folder => File.GetUnixFileMode(folder)));
    }

    [Fact]
    public void A_new_node_does_not_adopt_a_folder_with_other_data()
    {
        Write("", "n2/data/thesis.tex");
        HomeContents.RequireNoForeignData(_home, _home.Spec);

        var refusal = Assert.Throws<ClusterException>(() => HomeContents.RequireNoForeignData(_home, _home.Spec.With("n2")));

        Assert.Contains(Path.Combine("n2", "data"), refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Nothing_is_deleted_while_a_node_runs()
    {
        Write($"{Running}", "n5/pid");

        AssertNothingIsDeleted($"process {Running.Pid} still uses");
    }

    [Fact]
    public void Nothing_is_deleted_if_another_program_started_a_node()
    {
        Write("4711", "n5/pid");

        AssertNothingIsDeleted("no record of the data");
    }

    private void AssertNothingIsDeleted(string reason)
    {
        var before = Files();

        var refusal = Assert.Throws<ClusterException>(() => HomeContents.Delete(_home));

        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
        Assert.Equivalent(before, Files(), strict: true);
    }

    private string[] Files() => Directory.GetFiles(_folder.Path, "*", SearchOption.AllDirectories);

    private void Write(string text, params string[] files)
    {
        foreach (var file in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_folder[file])!);
            File.WriteAllText(_folder[file], text);
        }
    }
}
