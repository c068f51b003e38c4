using Xunit;

namespace ActorDist.Testbed.Tests;

/// <summary>A simulated node affects neither the user's files, nor other nodes, nor later seeds.</summary>
[FullTier]
public sealed class SimulatedIsolationSpec
{
    [SimulatedFact]
    public async Task Each_node_has_a_temporary_home_folder_that_survives_a_restart()
    {
        List<string> homes = [];
        await using var cluster = await TestedCluster.StartAsync(2, (_, node) =>
        {
            homes.Add(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile));
            Assert.StartsWith($"{Environment.CurrentDirectory}/", homes[^1], StringComparison.Ordinal);
            Assert.StartsWith(homes[^1], Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData), StringComparison.Ordinal);
            File.AppendAllText(Path.Combine(homes[^1], "starts"), node.Name);
        });
        await cluster.KillAsync("n1");
        await cluster.StartAsync("n1");

        Assert.Equal(["n1n1", "n2", "n1n1"], homes.Select(home => File.ReadAllText(Path.Combine(home, "starts"))), StringComparer.Ordinal);
    }

    [SimulatedFact]
    public async Task A_write_to_a_content_file_leaves_the_build_output_unchanged()
    {
        const string Content = "ActorDist.Testbed.Tests.runtimeconfig.json";
        var built = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, Content));

        await File.AppendAllTextAsync(Content, "\n");

        Assert.Equal(built + "\n", await File.ReadAllTextAsync(Content));
        Assert.Equal(built, await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, Content)));
    }

    [SimulatedFact]
    public async Task FailFast_ends_only_its_node()
    {
        await using var cluster = await TestedCluster.StartAsync(2, (services, node) => _ = Task.Run(async () =>
        {
            await Task.Delay(TimeSpan.FromMinutes(1));
            if (node.Name is "n2")
                Environment.FailFast("removed from the cluster");
        }));

        await Task.Delay(TimeSpan.FromMinutes(2));

        Assert.Equal([true, false], cluster.Nodes.Select(node => node.IsThere));
    }

    [SimulatedFact]
    public async Task Random_faults_stop_at_their_deadline()
    {
        await using var cluster = await TestedCluster.StartAsync(3, (_, _) => { });
        for (var seed = 1; seed <= 20; seed++)
            Assert.InRange((await cluster.BreakAtRandomAsync(seed, TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(20), Nemesis.Partition)).Count, 1, 11);
    }
}
