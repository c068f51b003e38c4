using ActorDist.Lab.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class HomeContentsTests
{
    [Fact]
    public void A_fresh_start_deletes_only_the_files_of_the_launcher()
    {
        using var folder = new TemporaryDirectory();
        var home = new ClusterHome(folder.Path);
        home.Save(ClusterSpec.Of(1, "lab", freePorts: false, []));
        string[] launchers =
            ["n1/pid", "n1/data/identity", "n5/pid", "n5/data/identity", "cloud/pid", "cloud/data/cloud.db", "faults.json"];
        string[] users = ["notes.txt", "n1/backup.tar", "n2/data/thesis.tex", "dashboard/data/sales.csv"];
        foreach (var file in launchers.Concat(users))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(folder[file])!);
            File.WriteAllText(folder[file], "");
        }

        HomeContents.Delete(home);

        var left = Directory.GetFiles(folder.Path, "*", SearchOption.AllDirectories);
        Assert.Equivalent(users.Select(file => Path.GetFullPath(folder[file])), left, strict: true);
    }
}
