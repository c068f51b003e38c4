using System.Net.Http.Json;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>All machines are lost, and the cloud with the groups' servers is still there.</summary>
[FullTier]
public sealed class RestoredGroupSpec : IAsyncLifetime
{
    private readonly ClusterHome _lost = new(Directory.CreateTempSubdirectory("actordist-lost-").FullName);
    private readonly ClusterHome _found = new(Directory.CreateTempSubdirectory("actordist-found-").FullName);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await new ClusterControl(_lost).StartAllAsync(
            ClusterSpec.Of(1, "lab", freePorts: true, []) with { Cloud = CloudSpec.Of(freePort: true, "50ms") }, new Progress<string>(), Cancellation);
        string[] settings = [$"actordist.autoscale.cloud.url=\"{_lost.Cloud!.Spec.Http}\"", "actordist.autoscale.convergence.heal-interval=1s"];
        await new ClusterControl(_found).StartAllAsync(ClusterSpec.Of(1, "lab", freePorts: true, settings), new Progress<string>(), Cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var home in (ClusterHome[])[_found, _lost])
        {
            await new ClusterControl(home).KillAllAsync();
            Directory.Delete(home.Folder, recursive: true);
        }
    }

    [Fact]
    public async Task Should_rule_its_servers_again_however_many_owners_it_had_after_the_backup()
    {
        var file = Path.Combine(_lost.Folder, "groups.backup");
        var (before, after) = (new GroupClient(_lost.Nodes[0].Spec.Http, "acme"), new GroupClient(_found.Nodes[0].Spec.Http, "acme"));
        var group = await before.CreateAsync("web", most: 10, [2], "create", Cancellation);
        await GrowAsync(before, group, "first", servers: 2);
        await BackupAsync(_lost, "create", file);
        await GrowAsync(before, group, "second", servers: 4);
        await _lost.Nodes[0].KillAsync(Cancellation);
        using var http = new HttpClient { Timeout = RealCluster.Deadline };
        using (var fenced = await http.PutAsJsonAsync(new Uri(_lost.Cloud!.Spec.Http, "v1/fence"), new { group = group.Key, epoch = 10_000 }, Cancellation))
            fenced.EnsureSuccessStatusCode();

        await BackupAsync(_found, "restore", file);

        await UntilHasAsync(after, group, servers: 2);
        await GrowAsync(after, group, "first", servers: 2);
        await GrowAsync(after, group, "second", servers: 4);
    }

    private static async Task BackupAsync(ClusterHome home, string command, string file)
    {
        var result = await Script.RunAsync("scripts/pbm", home.Folder, $"{NodeSpec.Loopback}:{home.Nodes[0].Spec.PbmPort}", "backup", command, "-f", file);
        Assert.True(result.ExitCode == 0, $"backup {command}: {result}");
    }

    private async Task GrowAsync(GroupClient door, GroupHandle group, string key, int servers)
    {
        Assert.Equal(SubmitOutcome.Executed, (await door.ExecuteAsync(group, change: 2, key, RealCluster.Deadline, Cancellation)).Outcome);
        Assert.Equal(servers, (await door.StateAsync(group, Cancellation)).DesiredCapacity);
        await UntilHasAsync(door, group, servers);
    }

    private Task UntilHasAsync(GroupClient door, GroupHandle group, int servers) => Eventually.HoldsAsync(
        async () => (await _lost.Cloud!.Client.ServersAsync(group.Key, Cancellation)).Count == servers && await door.IsConvergedAsync(group, Cancellation),
        $"the cloud has {servers} servers");
}
