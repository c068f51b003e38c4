using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>
/// Restores a cluster whose cloud servers have changed since the backup. The cloud's ledger shows whether a server changed.
/// </summary>
[FullTier]
public sealed class RestoreFinishSpec : RestoreTest
{
    private const string Groups = "../v1.0/default/groups";

    private CloudClient _cloud = null!;
    private string[] _settings = [];

    [SimulatedFact]
    public async Task The_cooldown_still_applies_to_webhook_calls_that_are_resent_after_a_restore()
    {
        await using var host = await StartAsync();
        await PbmAsync("autoscale create -t default -n web --min 2 --max 100 --cooldown 600".Split(' '));
        await PbmAsync("autoscale policy -g web -n up -c 2".Split(' '));
        var links = (await JsonAsync("POST", $"{Groups}/web/policies/up/webhooks", """[{"name":"alarm"}]"""))["webhooks"]![0]!["links"]!;
        var hook = new Uri($"{links.AsArray().Single(link => $"{link!["rel"]}" is "capability")!["href"]}").AbsolutePath;
        await BackupAsync("create", "all");
        await CallAsync();
        Assert.Equal((4, 0), await ChangesAsync());

        await RestoreAsync(AwaitRestore);
        await CallAsync();
        Assert.StartsWith("finished", await PbmAsync("backup", "finish"), StringComparison.Ordinal);
        Assert.Equal((4, 0), await ChangesAsync());

        async Task CallAsync()
        {
            for (var i = 0; i < 10; i++)
                await DoneAsync("POST", $"..{hook}", key: $"alarm-{i}");
        }
    }

    [SimulatedFact]
    public Task The_runbook_lists_each_difference_and_adopts_the_running_servers() => AdoptsAsync(AwaitRestore);

    [SimulatedFact]
    public Task A_plain_restore_also_waits_for_the_operator_to_adopt_the_running_servers() => AdoptsAsync();

    [SimulatedFact]
    public async Task Force_gives_the_groups_their_restored_sizes()
    {
        await using var host = await StartAsync();
        await DivergeAsync(AwaitRestore);
        Assert.Contains("either", await PbmAsync("backup", "finish", "--force", "--adopt"), StringComparison.Ordinal);
        await PbmAsync("backup", "finish", "--force");

        Assert.Equal((14 + 2 + 1 + 5, 3 + 2), await ChangesAsync());
    }

    [SimulatedFact]
    public async Task A_group_scales_after_a_finished_restore_even_after_a_restart()
    {
        await using var host = await StartAsync();
        await ScaleAsync("web", 2);
        await ChangesAsync();
        await BackupAsync("create", "all");
        await RestoreAsync();
        await PbmAsync("backup", "finish");
        await Cluster.Nodes[0].KillAsync(Cancellation);
        await _cloud.DeleteByOperatorAsync("srv-000001", Cancellation);
        await Cluster.ResetAsync(Cancellation);
        await ScaleAsync("web", 3);

        Assert.Equal((6, 1), await ChangesAsync());
    }

    [SimulatedFact]
    public async Task A_schedule_run_of_the_lost_cluster_does_not_count_twice()
    {
        await using var host = await StartAsync();
        await ScaleAsync("web", 1);
        var at = $"{DateTime.UtcNow.AddSeconds(5):s}Z";
        await DoneAsync("POST", $"{Groups}/web/policies",
            $$$"""[{"name":"once","type":"schedule","change":2,"cooldown":0,"args":{"at":"{{{at}}}"}}]""");
        await BackupAsync("create", "all");
        Assert.Equal((3, 0), await ChangesAsync());
        await RestoreAsync(AwaitRestore);

        Assert.StartsWith("finished", await PbmAsync("backup", "finish", "--adopt"), StringComparison.Ordinal);
        Assert.Equal((3, 0), await ChangesAsync());
    }

    [SimulatedFact]
    public async Task Concurrent_values_of_a_register_are_all_restored()
    {
        string[] registers = ["crdts/op-register/by-operations", "crdts/mv-register/by-states"];
        await NewClusterAsync(3, "actordist.faults.enabled=on");
        foreach (var register in registers)
            await DoneAsync("POST", $"{register}?w=all", """{"act":"set","value":"old"}""");
        await DoneAsync("POST", "faults", """{"shape":"isolate","nodes":["n3"]}""");
        foreach (var name in (string[])["n1", "n3"])
        {
            using var node = new KeyedDoor([Cluster.Node(name)]);
            foreach (var register in registers)
                await node.SendAsync("POST", $"v1/{register}?w=local", $$"""{"act":"set","value":"{{name}}"}""");
        }

        await DoneAsync("DELETE", "faults");
        await Eventually.HoldsAsync(async () => await ValuesAsync() is """["n1","n3"] ["n1","n3"]""");
        await BackupAsync("create", "all");
        await RestoreAsync(AwaitRestore);
        Assert.Equal("""["n1","n3"] ["n1","n3"]""", await ValuesAsync());
        foreach (var register in registers)
            await DoneAsync("POST", register, """{"act":"set","value":"new"}""");
        Assert.Equal("""["new"] ["new"]""", await ValuesAsync());

        async Task<string> ValuesAsync() =>
            string.Join(' ', (await Task.WhenAll(registers.Select(each => JsonAsync("GET", $"{each}?r=local"))))
                .Select(read => read["value"]!.ToJsonString()));
    }

    private async Task AdoptsAsync(params string[] settings)
    {
        await using var host = await StartAsync();
        await DivergeAsync(settings);
        var listed = await PbmAsync("backup", "finish");
        string[] rows =
        [
            @"surplus \| 'grown' \S+ has 3 servers and requires 1", @"missing \| 'shrunk' \S+ has 1 servers and requires 3",
            @"missing \| 'deleted' \S+ has 0 servers and requires 1", @"orphaned \| 'resent' [^|]+\|( srv-\d+){5} \| --adopt moves",
            @"orphaned \| 'forgotten' [^|]+\|( srv-\d+){2} \| no single", @"\(failed\)",
        ];
        Assert.All(rows, row => Assert.Matches(row, listed));
        Assert.Equal((14, 3), await ChangesAsync());

        Assert.Contains("finished", await PbmAsync("backup", "finish", "--adopt"), StringComparison.Ordinal);
        Assert.Equal((14, 3), await ChangesAsync());
        Assert.DoesNotContain("on hold", await DoneAsync("GET", "doctor"), StringComparison.Ordinal);
        await ScaleAsync("resent", -5);
        await ScaleAsync("grown", 4);
        Assert.Equal((18, 8), await ChangesAsync());
    }

    /// <summary>Changes five groups after the backup, restores it, and resends one request. The cloud created 14 and deleted 3.</summary>
    private async Task DivergeAsync(params string[] settings)
    {
        await ScaleAsync("grown", 1);
        await ScaleAsync("shrunk", 3);
        await PbmAsync("autoscale create -t default -n deleted --min 1".Split(' '));
        await ChangesAsync();
        await BackupAsync("create", "all");
        await DoneAsync("DELETE", $"{Groups}/deleted?force=true");
        foreach (var (group, change) in ((string, int)[])[("grown", 2), ("shrunk", -2), ("resent", 5), ("forgotten", 2)])
            await ScaleAsync(group, change);
        Assert.Equal((14, 3), await ChangesAsync());
        Assert.Contains("on hold", await RestoreAsync(settings), StringComparison.Ordinal);
        await ScaleAsync("resent", 5);
    }

    private async Task<CloudHost> StartAsync()
    {
        var spec = CloudSpec.Of(freePort: true, "50ms");
        var options = new CloudOptions(spec.Port, PathOf("cloud.db"), TimeSpan.FromMilliseconds(50), CloudOptions.UsualQuota);
        _cloud = new CloudClient(spec.Http);
        _settings = [$"actordist.autoscale.cloud.url=\"{spec.Http}\"", "actordist.autoscale.convergence.heal-interval=1s"];
        await NewClusterAsync(1, _settings);
        return await CloudHost.StartAsync(options, TimeProvider.System, Cancellation);
    }

    private async Task<string> RestoreAsync(params string[] settings)
    {
        await NewClusterAsync(1, [.. _settings, .. settings]);
        return await BackupAsync("restore", "all");
    }

    private Task<string> ScaleAsync(string group, int change) =>
        DoneAsync("PUT", $"requests/{group}{change}", $$"""{"groupId":"{{group}}","change":{{change}}}""");

    /// <summary>Counts the cloud's changes after 15 virtual seconds, which are enough to converge, as the first cluster shows.</summary>
    private async Task<(int Created, int Deleted)> ChangesAsync()
    {
        await Task.Delay(TimeSpan.FromSeconds(15), Cancellation);
        var ledger = await _cloud.LedgerAsync(group: null, Cancellation);
        return (ledger.Count(entry => entry.Action is "created"), ledger.Count(entry => entry.Action is "deleted"));
    }
}
