using System.Net.Http.Json;
using System.Text.RegularExpressions;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud;
using ActorDist.SystemTests.Doors;
using Microsoft.Data.Sqlite;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>Several clusters run at once on one cloud. Its ledger shows which servers changed.</summary>
[FullTier]
public sealed class ClusterOwnershipSpec : IAsyncDisposable
{
    private const string Stopped = "owns the servers";

    private readonly TemporaryDirectory _files = new();
    private readonly List<RealCluster> _clusters = [];
    private readonly CloudSpec _spec = CloudSpec.Of(freePort: true, "50ms");
    private CloudClient _cloud = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Backup => _files["monday.backup"];

    public async ValueTask DisposeAsync()
    {
        foreach (var cluster in _clusters)
            await cluster.DisposeAsync();
        _files.Dispose();
    }

    [SimulatedFact]
    public async Task The_guides_drill_changes_nothing_and_only_finish_moves_the_servers()
    {
        await using var host = await StartCloudAsync();
        var live = await StartClusterAsync();
        await ScaleAsync(live, "web", 4);
        await SettleAsync();
        await PbmAsync(live, $"backup create -f {Backup}");
        var ledger = await _cloud.LedgerAsync(group: null, Cancellation);
        var owner = await OwnerAsync();

        var copy = await StartClusterAsync();
        await RunDrillAsync(copy);
        await ScaleAsync(copy, "web", -1);
        await SettleAsync();
        Assert.Equal(ledger, await _cloud.LedgerAsync(group: null, Cancellation));
        await ScaleAsync(live, "web", 3);
        Assert.Equal((7, 0), await SettleAsync());
        Assert.Contains("(failed)", await PbmAsync(copy, "backup finish"), StringComparison.Ordinal);
        Assert.Equal(owner, await OwnerAsync());

        Assert.Contains("finished", await PbmAsync(copy, "backup finish --adopt"), StringComparison.Ordinal);
        Assert.NotEqual(owner, await OwnerAsync(), StringComparer.Ordinal);
        await SettleAsync();
        Assert.Contains(Stopped, await PbmAsync(live, "cluster doctor"), StringComparison.Ordinal);
        Assert.Contains(Stopped, await PbmAsync(live, "autoscale state -g web"), StringComparison.Ordinal);
        await ScaleAsync(live, "web", -5);
        await ScaleAsync(copy, "web", 1);
        Assert.Equal((8, 0), await SettleAsync());

        // The first cluster takes the servers back, and the copy then deletes its group without them.
        Assert.Contains("finished", await PbmAsync(live, "backup finish --force"), StringComparison.Ordinal);
        await PbmAsync(copy, "autoscale delete -g web --force");
        Assert.Equal((8, 6), await SettleAsync());
        Assert.Equal(owner, await OwnerAsync());
        Assert.DoesNotContain(Stopped, await PbmAsync(live, "cluster doctor"), StringComparison.Ordinal);
        Assert.Equal("no groups", await PbmAsync(copy, "autoscale groups --long"));
    }

    [SimulatedFact]
    public async Task Finish_takes_back_a_group_that_has_not_noticed_its_loss()
    {
        await using var host = await StartCloudAsync();
        var live = await StartClusterAsync();
        await ScaleAsync(live, "web", 2);
        await SettleAsync();
        var owner = await OwnerAsync();
        await PbmAsync(live, $"backup create -f {Backup}");
        await PbmAsync(live, "autoscale pause -g web");
        var copy = await StartClusterAsync();
        await RunDrillAsync(copy);
        await PbmAsync(copy, "backup finish");
        Assert.NotEqual(owner, await OwnerAsync(), StringComparer.Ordinal);

        Assert.Contains("finished", await PbmAsync(live, "backup finish"), StringComparison.Ordinal);

        Assert.Equal(owner, await OwnerAsync());
    }

    [SimulatedFact]
    public async Task Unmarked_servers_stay_their_clusters_and_a_restored_copy_does_not_mark_them()
    {
        var live = await StartClusterAsync();
        string owner;
        await using (await StartCloudAsync())
        {
            await ScaleAsync(live, "web", 2);
            await SettleAsync();
            owner = await OwnerAsync();
            await PbmAsync(live, $"backup create -f {Backup}");
            await live.Nodes[0].KillAsync(Cancellation);
        }

        await ForgetOwnersAsync();
        await using var host = await StartCloudAsync();
        await RunDrillAsync(await StartClusterAsync());
        await SettleAsync();
        Assert.All(await _cloud.AllServersAsync(Cancellation), server => Assert.Null(server.OwnerCluster));

        await live.ResetAsync(Cancellation);
        Assert.Equal((2, 0), await SettleAsync());
        Assert.Equal(owner, await OwnerAsync());
    }

    [SimulatedFact]
    public async Task An_interrupted_finish_changes_no_server_and_can_be_repeated()
    {
        await using var host = await StartCloudAsync();
        var live = await StartClusterAsync();
        await ScaleAsync(live, "web", 2);
        await ScaleAsync(live, "api", 1);
        await SettleAsync();
        await PbmAsync(live, $"backup create -f {Backup}");
        var copy = await StartClusterAsync();
        await RunDrillAsync(copy);
        await ScaleAsync(copy, "web", 1);
        await ScaleAsync(copy, "api", 2);

        var failing = (await _cloud.AllServersAsync(Cancellation))[0].Group;
        await _cloud.AddFaultAsync(new CloudFault("fail-before", "list", failing), Cancellation);
        Assert.Matches(@"stay on hold.*\(failed\)", await PbmAsync(copy, "backup finish --force"));
        await copy.Nodes[0].KillAsync(Cancellation);
        await _cloud.ClearFaultsAsync(Cancellation);
        await copy.ResetAsync(Cancellation);
        Assert.Equal((3, 0), await SettleAsync());
        Assert.Equal(2, (await _cloud.AllServersAsync(Cancellation)).DistinctBy(each => each.OwnerCluster, StringComparer.Ordinal).Count());

        Assert.Contains("finished", await PbmAsync(copy, "backup finish --force"), StringComparison.Ordinal);
        Assert.Equal((6, 0), await SettleAsync());
    }

    [SimulatedFact]
    public async Task Only_force_deletes_a_protected_server()
    {
        const string Server = "v1.0/default/groups/web/servers/srv-000001";
        await using var host = await StartCloudAsync();
        var cluster = await StartClusterAsync();
        await ScaleAsync(cluster, "web", 1);
        await SettleAsync();
        using var http = new KeyedDoor(cluster.Nodes);
        Assert.Equal(204, (await http.SendAsync("PUT", $"{Server}/protection")).Status);

        Assert.Contains("ServerProtectedError", (await http.SendAsync("DELETE", Server)).Body, StringComparison.Ordinal);
        await _cloud.FailBuildAsync("srv-000001", Cancellation);
        Assert.Equal((2, 0), await SettleAsync());
        await ScaleAsync(cluster, "web", -1);
        Assert.Equal((2, 1), await SettleAsync());
        Assert.Contains("1 server is protected", await PbmAsync(cluster, "autoscale delete -g web"), StringComparison.Ordinal);
        await PbmAsync(cluster, "autoscale delete -g web --force");
        Assert.Equal((2, 2), await SettleAsync());
    }

    [SimulatedFact]
    public Task Adoption_leaves_the_servers_of_other_clusters_alone() => AdoptsAsync("--adopt", adopted: 0);

    [SimulatedFact]
    public Task Servers_without_a_cluster_ID_are_adopted_only_on_request() => AdoptsAsync("--adopt-unmarked", adopted: 1);

    /// <summary>An unrelated cluster runs "web", and one of an older version runs "api". The restored cluster creates both names.</summary>
    private async Task AdoptsAsync(string flag, int adopted)
    {
        await using var host = await StartCloudAsync();
        var lost = await StartClusterAsync();
        await PbmAsync(lost, $"backup create -f {Backup}");
        await lost.Nodes[0].KillAsync(Cancellation);
        await ScaleAsync(await StartClusterAsync(), "web", 4);
        using var http = new HttpClient { BaseAddress = _spec.Http, Timeout = RealCluster.Deadline };
        var order = new { group = $"default/{Guid.NewGuid()}", name = "api-1-1-0", token = "1-1-0", epoch = 1, label = "1", launch = "{}" };
        using (var reply = await http.PostAsJsonAsync("v1/servers", order, Cancellation))
            reply.EnsureSuccessStatusCode();
        await SettleAsync();

        var restored = await StartClusterAsync();
        await PbmAsync(restored, $"backup restore -f {Backup}");
        await ScaleAsync(restored, "web", 1);
        await ScaleAsync(restored, "api", 1);
        var listed = await PbmAsync(restored, $"backup finish {flag}");

        Assert.Matches(@"orphaned \| 'api' .* only --adopt-unmarked moves them", listed);
        Assert.DoesNotContain("orphaned | 'web'", listed, StringComparison.Ordinal);
        await SettleAsync();
        var ledger = await _cloud.LedgerAsync(group: null, Cancellation);
        Assert.Equal(adopted, ledger.Count(entry => entry.Action is "adopted"));
        Assert.Equal(0, ledger.Count(entry => entry.Action is "deleted"));
        Assert.Equal(4 + 1, ledger.Count(entry => entry.Action is "created"));
    }

    private async Task RunDrillAsync(RealCluster copy)
    {
        var guide = await File.ReadAllTextAsync(Path.Combine(Script.Root, "docs/operate/back-up-and-restore.md"), Cancellation);
        var commands = Regex.Matches(guide, @"(?m)(?<=^pbm drill\.example ).+$", RegexOptions.None, TimeSpan.FromMinutes(1));
        var output = "";
        foreach (var command in commands.Select(match => match.Value))
            output += await PbmAsync(copy, command.Replace("FILE", Backup, StringComparison.Ordinal));
        Assert.Matches("(?s)good.*restored.*on hold.*web", output);
        Assert.DoesNotContain("(failed)", output, StringComparison.Ordinal);
    }

    private static async Task<string> PbmAsync(RealCluster cluster, string command)
    {
        using var pbm = await PbmSocket.ConnectAsync(cluster.Nodes[0].Spec.PbmPort, Cancellation);
        return (await pbm.RunAsync(command.Split(' '), isStreaming: false, Cancellation)).Text;
    }

    private static async Task ScaleAsync(RealCluster cluster, string group, int change)
    {
        using var http = new KeyedDoor(cluster.Nodes);
        var answer = await http.SendAsync("PUT", $"v1/requests/{group}{change}", $$"""{"groupId":"{{group}}","change":{{change}}}""");
        Assert.True(answer.Status < 300, $"{answer}");
    }

    private Task<CloudHost> StartCloudAsync()
    {
        _cloud = new CloudClient(_spec.Http);
        var options = new CloudOptions(_spec.Port, _files["cloud.db"], TimeSpan.FromMilliseconds(50), CloudOptions.UsualQuota);
        return CloudHost.StartAsync(options, TimeProvider.System, Cancellation);
    }

    /// <summary>Turns the ledger into that of a version which had no owners.</summary>
    private async Task ForgetOwnersAsync()
    {
        await using var connection = new SqliteConnection($"Data Source={_files["cloud.db"]};Pooling=false");
        await connection.OpenAsync(Cancellation);
        await using var command = new SqliteCommand("DROP TABLE owners", connection);
        await command.ExecuteNonQueryAsync(Cancellation);
    }

    private async Task<RealCluster> StartClusterAsync()
    {
        var cluster = new RealCluster(RealCluster.Of(
            1, Downing.OnCrash, $"actordist.autoscale.cloud.url=\"{_spec.Http}\"", "actordist.autoscale.convergence.heal-interval=1s"));
        _clusters.Add(cluster);
        await cluster.ResetAsync(Cancellation);
        return cluster;
    }

    private async Task<string> OwnerAsync()
    {
        var servers = await _cloud.AllServersAsync(Cancellation);
        var owner = Assert.Single(servers.Select(server => server.OwnerCluster).Distinct(StringComparer.Ordinal));
        Assert.NotNull(owner);
        return owner;
    }

    /// <summary>Counts the cloud's changes after 15 virtual seconds, which are enough to converge.</summary>
    private async Task<(int Created, int Deleted)> SettleAsync()
    {
        await Task.Delay(TimeSpan.FromSeconds(15), Cancellation);
        var ledger = await _cloud.LedgerAsync(group: null, Cancellation);
        return (ledger.Count(entry => entry.Action is "created"), ledger.Count(entry => entry.Action is "deleted"));
    }
}
