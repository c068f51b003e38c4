using System.Net.Http.Json;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Machines;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>All nodes are lost, but the groups' servers still run in the cloud.</summary>
[FullTier]
public sealed class RestoredGroupSpec : IAsyncLifetime
{
    private readonly RealCluster _lost = new(RealCluster.Of(1) with { Cloud = CloudSpec.Of(freePort: true, "50ms") });

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private CloudProcess Cloud => _lost.Home.Cloud!;

    public async ValueTask InitializeAsync() => await _lost.ResetAsync(Cancellation);

    public ValueTask DisposeAsync() => _lost.DisposeAsync();

    [Fact]
    public async Task Should_manage_its_servers_after_a_restore_although_the_clouds_fence_has_advanced()
    {
        await using var found = new RealCluster(RealCluster.Of(
            1, Downing.Off, $"actordist.autoscale.cloud.url=\"{Cloud.Spec.Http}\"", "actordist.autoscale.convergence.heal-interval=1s"));
        await found.ResetAsync(Cancellation);
        var file = Path.Combine(_lost.Home.Folder, "groups.backup");
        var (before, after) = (new GroupClient(_lost.Nodes[0].Spec.Http, "acme"), new GroupClient(found.Nodes[0].Spec.Http, "acme"));
        var group = await before.CreateAsync("web", most: 10, [2], "create", Cancellation);
        await GrowAsync(before, group, "first", servers: 2);
        await _lost.PbmAsync(_lost.Nodes[0], "backup", "create", "-f", file);
        await GrowAsync(before, group, "second", servers: 4);
        await _lost.Nodes[0].KillAsync(Cancellation);
        using var http = new HttpClient { Timeout = RealCluster.Deadline };
        using (var fenced = await http.PutAsJsonAsync(new Uri(Cloud.Spec.Http, "v1/fence"), new { group = group.Key, epoch = 10_000 }, Cancellation))
            fenced.EnsureSuccessStatusCode();

        var plan = await found.PbmAsync(found.Nodes[0], "backup", "restore", "-f", file, "--dry-run");
        Assert.Contains("group 'web' has 4 servers, the backup requires 2", plan, StringComparison.Ordinal);
        var staying = (await ServersAsync(group)).Where(server => !plan.Contains($"delete {server}:", StringComparison.Ordinal));

        await found.PbmAsync(found.Nodes[0], "backup", "restore", "-f", file);
        await found.PbmAsync(found.Nodes[0], "backup", "finish", "--force");

        await UntilHasAsync(after, group, servers: 2);
        Assert.Equal(staying, await ServersAsync(group));
        await GrowAsync(after, group, "first", servers: 2);
        await GrowAsync(after, group, "second", servers: 4);
    }

    [Fact]
    public async Task A_recovery_from_an_outdated_disk_holds_the_group_until_it_is_finished()
    {
        var (node, recovered) = (_lost.Nodes[0], Path.Combine(_lost.Home.Folder, "recovered"));
        var groups = new GroupClient(node.Spec.Http, "acme");
        var group = await groups.CreateAsync("web", most: 10, [2], "create", Cancellation);
        await GrowAsync(groups, group, "first", servers: 2);
        await node.KillAsync(Cancellation);
        var result = await Script.RunAsync(
            Machine.Executable,
            _lost.Home.Folder,
            ["recover", "--name", "n1", "--data", node.DataFolder, "--to", recovered, "--force-new-cluster"]);
        Assert.True(result.ExitCode == 0, $"{result}");
        await _lost.JoinAsync("n1", Cancellation);
        await GrowAsync(groups, group, "second", servers: 4);
        await GrowAsync(groups, group, "third", servers: 6);
        var wanted = await ServersAsync(group);
        await node.KillAsync(Cancellation);
        node.WipeDisk();
        Directory.Move(recovered, node.DataFolder);
        await _lost.JoinAsync("n1", Cancellation);

        using var http = new HttpClient { BaseAddress = node.Spec.Http, Timeout = RealCluster.Deadline };
        await groups.ExecuteAsync(group, change: 2, "second", RealCluster.Deadline, Cancellation);
        await Eventually.HoldsAsync(async () => (await http.GetStringAsync("v1/doctor", Cancellation)).Contains("on hold", StringComparison.Ordinal));

        // A new group is not on hold. It needs more steps to converge than the recovered group would need to delete a server.
        var other = await groups.CreateAsync("other", most: 10, [2], "create other", Cancellation);
        await GrowAsync(groups, other, "first", servers: 2);
        await GrowAsync(groups, other, "second", servers: 4);
        await groups.ExecuteAsync(group, change: 2, "third", RealCluster.Deadline, Cancellation);
        await _lost.PbmAsync(node, "backup", "finish");

        await UntilHasAsync(groups, group, servers: 6);
        Assert.Equal(wanted, await ServersAsync(group));
    }

    private async Task<string[]> ServersAsync(GroupHandle group) =>
        [.. (await Cloud.Client.ServersAsync(group.Key, Cancellation)).Select(server => server.Id).Order()];

    private async Task GrowAsync(GroupClient door, GroupHandle group, string key, int servers)
    {
        Assert.Equal(SubmitOutcome.Executed, (await door.ExecuteAsync(group, change: 2, key, RealCluster.Deadline, Cancellation)).Outcome);
        Assert.Equal(servers, (await door.StateAsync(group, Cancellation)).DesiredCapacity);
        await UntilHasAsync(door, group, servers);
    }

    private Task UntilHasAsync(GroupClient door, GroupHandle group, int servers) => Eventually.HoldsAsync(
        async () => (await Cloud.Client.ServersAsync(group.Key, Cancellation)).Count == servers && await door.IsConvergedAsync(group, Cancellation),
        $"the cloud has {servers} servers");
}
