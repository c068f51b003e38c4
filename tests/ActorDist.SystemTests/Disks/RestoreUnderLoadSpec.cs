using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>Backups taken while clients write, and the runbook for a lost cluster.</summary>
[FullTier]
public sealed class RestoreUnderLoadSpec : RestoreTest
{
    private const string Increment = """{"act":"inc","by":1}""";
    private const int Carts = 16;

    /// <summary>One client for each kind of write. None of them is harmless to repeat, except for the set.</summary>
    private static readonly Dictionary<string, Func<int, (string Method, string Route, string? Body)>> Clients = new(StringComparer.Ordinal)
    {
        ["register"] = _ => ("POST", "registers/sold/increment", null),
        ["transaction"] = _ => ("POST", "transactions", """{"success":[{"increment":"a","delta":-1},{"increment":"z","delta":1}]}"""),
        ["queue"] = i => ("POST", "recipes/queue/orders/put", $$"""{"value":"{{i}}"}"""),
        ["request"] = i => ("PUT", $"requests/r{i}", $$"""{"groupId":"web","change":{{(i % 2 == 0 ? 3 : -2)}}}"""),
        ["siblings"] = i => ("PUT", $"quorum/cart/{i % Carts}", $"{i}"),
        ["new object"] = i => ("PUT", $"quorum/orders/{i}", $"{i}"),
        ["pncounter"] = _ => ("POST", "crdts/pncounter/pncounter?w=local", Increment),
        ["op-counter"] = _ => ("POST", "crdts/op-counter/op-counter?w=local", Increment),
        ["set"] = i => ("POST", "crdts/aw-set/users?w=local", $$"""{"act":"add","element":"{{i}}"}"""),
    };

    [SimulatedFact]
    public async Task The_runbook_with_resends_gives_exactly_the_acknowledged_state()
    {
        await NewClusterAsync(3);

        // More than a page, so that the clients' objects are scanned well after the registers.
        foreach (var some in Enumerable.Range(0, 600).Chunk(50))
            await Task.WhenAll(some.Select(i => DoneAsync("PUT", $"quorum/archive/{i}", "x")));
        var (sent, isLoaded) = (Clients.Keys.ToDictionary(client => client, _ => 0, StringComparer.Ordinal), true);
        var load = Task.WhenAll(Clients.Keys.Select(async client =>
        {
            for (; isLoaded; sent[client]++)
                await SendAsync(client, sent[client]);
        }));
        await Eventually.HoldsAsync(() => sent.Values.Min() >= 5);
        var before = new Dictionary<string, int>(sent, StringComparer.Ordinal);
        Assert.DoesNotContain("| not ", await BackupAsync("create", "all"), StringComparison.Ordinal);
        isLoaded = false;
        await load;
        foreach (var client in Clients.Keys)
        {
            Assert.True(sent[client] > before[client] + 1, $"No {client} write ran during the backup.");
            await SendAsync(client, sent[client]++);
        }

        await NewClusterAsync(3, AwaitRestore);
        await BackupAsync("check", "all");
        await BackupAsync("restore", "all", "--dry-run");
        await ServesNothingAsync();
        await BackupAsync("restore", "all");
        await Cluster.ReadyAsync(Cancellation);
        await Task.WhenAll(Clients.Keys.Select(async client =>
        {
            for (var i = before[client] - 2; i < sent[client]; i++)
                await SendAsync(client, i);
        }));
        Assert.StartsWith("finished", await PbmAsync("backup", "finish"), StringComparison.Ordinal);

        // The nodes still have await-restore.
        await Cluster.Node("n2").KillAsync(Cancellation);
        await Cluster.ResetAsync(Cancellation);
        await HasStateAfterAsync(sent);
    }

    [SimulatedFact]
    public async Task An_interrupted_restore_serves_nothing_until_it_is_repeated()
    {
        await NewClusterAsync(1);
        var sent = Clients.Keys.ToDictionary(client => client, _ => 60, StringComparer.Ordinal);
        await SendAllAsync();
        await BackupAsync("create", "all");

        // Each attempt runs a little longer before the node is killed.
        await NewClusterAsync(1, AwaitRestore);
        var kills = 0;
        for (var ms = 30.0; await StatusAsync("registers/sold") == 503; ms *= 1.5)
        {
            var restore = BackupAsync("restore", "all");
            if (await Task.WhenAny(restore, Task.Delay((int)ms, Cancellation)) == restore)
            {
                await restore;
                break;
            }

            await Cluster.Nodes[0].KillAsync(Cancellation);
            kills += await Record.ExceptionAsync(() => restore) is null ? 0 : 1;
            await Cluster.RestoreAsync(Cancellation);
        }

        Assert.InRange(kills, 2, 20);
        await HasStateAfterAsync(sent, takesOrders: false);
        await SendAllAsync();
        await HasStateAfterAsync(sent);

        Task SendAllAsync() => Task.WhenAll(Clients.Keys.Select(async client =>
        {
            for (var i = 0; i < sent[client]; i++)
                await SendAsync(client, i);
        }));
    }

    [SimulatedFact]
    public async Task Keyed_writes_outlast_a_stalled_backup_which_then_says_that_it_is_not_resend_safe()
    {
        await NewClusterAsync(3);
        foreach (var some in Enumerable.Range(0, 300).Chunk(20))
            await Task.WhenAll(some.Select(i => DoneAsync("POST", $"crdts/gcounter/c{i}", Increment)));
        var began = Cluster.Clock.Elapsed;
        await BackupAsync("create", "first");
        var duration = Cluster.Clock.Elapsed - began;
        began = Cluster.Clock.Elapsed;
        await BackupAsync("create", "second");
        duration = TimeSpan.FromTicks(Math.Min(duration.Ticks, (Cluster.Clock.Elapsed - began).Ticks));

        // In virtual time, the next backup is reading the CRDTs at that point.
        var backup = BackupAsync("create", "stalled", "--allow-partial");
        await Task.Delay(duration * 0.7, Cancellation);
        await Cluster.Nodes[0].PauseAsync(Cancellation);
        using var other = new KeyedDoor([Cluster.Nodes[1]]);
        await other.OnceAsync("POST", "v1/crdts/gcounter/c99", Increment);
        await Cluster.Nodes[0].ResumeAsync(Cancellation);

        Assert.Contains("not resend-safe", await backup, StringComparison.Ordinal);
    }

    [SimulatedFact]
    public Task The_runbook_changes_no_server_while_requests_are_resent() => KeepsServersAsync([-1, 5, -2], AwaitRestore);

    [SimulatedFact]
    public Task A_plain_restore_keeps_the_servers_added_since_the_backup() => KeepsServersAsync([1, 1]);

    [SimulatedFact]
    public async Task The_rights_of_a_bounded_counter_can_be_spent_once_at_new_addresses()
    {
        const string Stock = "crdts/bounded-counter/stock";
        await NewClusterAsync(3);
        for (var node = 0; node < 3; node++)
            await DoneAsync("POST", $"{Stock}?w=all", Increment);
        await BackupAsync("create", "all");
        await NewClusterAsync(1, AwaitRestore);
        await BackupAsync("restore", "all");

        await DoneAsync("POST", Stock, """{"act":"dec","by":3}""");
        await BackupAsync("restore", "all");
        Assert.Equal(409, (await Http.SendAsync("POST", $"v1/{Stock}", """{"act":"dec","by":1}""")).Status);
    }

    [SimulatedFact]
    public async Task A_backup_without_one_of_three_replicas_has_every_acknowledged_write()
    {
        await NewClusterAsync(3);
        Assert.Equal(204, (await Http.SendAsync("PUT", "v1/quorum/cart/alice", "milk")).Status);
        Assert.Equal(204, (await Http.SendAsync("POST", "v1/crdts/pncounter/likes", """{"act":"inc"}""")).Status);
        await Cluster.Node("n3").KillAsync(Cancellation);
        await Eventually.HoldsAsync(async () => !(await PbmAsync("cluster", "show")).Contains("n3", StringComparison.Ordinal));

        Assert.Matches("written.* 1 objects of the quorum store, 1 replicated objects . without n3", await BackupAsync("create", "all"));
    }

    [SimulatedFact]
    public async Task A_backup_without_as_many_replicas_as_a_write_needs_fails_unless_it_may_be_partial()
    {
        await NewClusterAsync(5);
        foreach (var name in (string[])["n4", "n5"])
        {
            await Cluster.Node(name).KillAsync(Cancellation);
            await Eventually.HoldsAsync(async () => !(await PbmAsync("cluster", "show")).Contains(name, StringComparison.Ordinal));
        }

        Assert.Matches(@"(?s)only n[45], n[45] are missing.*\(failed\)", await PbmAsync("backup", "create", "-f", PathOf("all")));
        Assert.False(File.Exists(PathOf("all")));
        Assert.Matches("without n[45], n[45].*not resend-safe", await BackupAsync("create", "all", "--allow-partial"));
    }

    /// <summary>The group has two servers in the backup, and four after the changes.</summary>
    private async Task KeepsServersAsync(int[] changes, params string[] settings)
    {
        var spec = CloudSpec.Of(freePort: true, "50ms");
        await using var host = await CloudHost.StartAsync(
            new CloudOptions(spec.Port, PathOf("cloud.db"), TimeSpan.FromMilliseconds(50), CloudOptions.UsualQuota), TimeProvider.System, Cancellation);
        var cloud = new CloudClient(spec.Http);
        string[] withCloud = [$"actordist.autoscale.cloud.url=\"{spec.Http}\"", "actordist.autoscale.convergence.heal-interval=1s"];
        await NewClusterAsync(1, withCloud);
        var group = await Groups().CreateAsync("web", most: 10, [-2, -1, 1, 2, 5], "create", Cancellation);
        await ScaleAsync(2, "first");
        await BackupAsync("create", "all");
        foreach (var (i, change) in changes.Index())
            await ScaleAsync(change, $"later {i}");
        var wanted = await ServersAsync();
        Assert.Equal(4, wanted.Length);

        await NewClusterAsync(1, [.. withCloud, .. settings]);
        await BackupAsync("restore", "all");
        await Eventually.HoldsAsync(IsHoldReportedAsync);
        Assert.Matches(@"'web'.* has 4 servers and requires 2.*\(failed\)", await PbmAsync("backup", "finish"));
        foreach (var (i, change) in changes.Index())
        {
            await ScaleAsync(change, $"later {i}");
            Assert.Equal(wanted, await ServersAsync());
        }

        Assert.True(await IsHoldReportedAsync());
        await PbmAsync("backup", "finish");
        await Eventually.HoldsAsync(() => Groups().IsConvergedAsync(group, Cancellation));
        Assert.Equal(wanted, await ServersAsync());
        Assert.False(await IsHoldReportedAsync());
        await ScaleAsync(-1, "afterwards");
        Assert.Equal(3, (await ServersAsync()).Length);

        GroupClient Groups() => new(Cluster.Nodes[0].Spec.Http, "acme");

        async Task<bool> IsHoldReportedAsync() => (await DoneAsync("GET", "doctor")).Contains("on hold", StringComparison.Ordinal);

        async Task<string[]> ServersAsync() => [.. (await cloud.ServersAsync(group.Key, Cancellation)).Select(server => server.Id).Order()];

        // Ten virtual seconds are enough to converge, as the first cluster shows.
        async Task ScaleAsync(int change, string key)
        {
            Assert.Equal(SubmitOutcome.Executed, (await Groups().ExecuteAsync(group, change, key, RealCluster.Deadline, Cancellation)).Outcome);
            await Task.Delay(TimeSpan.FromSeconds(10), Cancellation);
        }
    }

    private Task<string> SendAsync(string client, int number)
    {
        var (method, route, body) = Clients[client](number);
        return DoneAsync(method, route, body, client is "request" ? null : $"{client} {number}");
    }

    private async Task ServesNothingAsync()
    {
        (string, string, string?)[] others = [("GET", "../ready", null), ("GET", "registers/sold", null), ("POST", "recipes/sessions", "{}")];
        foreach (var (method, route, body) in Clients.Values.Select(client => client(0)).Concat(others))
            Assert.Matches("503.*waiting for a restore", $"{await Http.SendAsync(method, $"v1/{route}", body)}");
        foreach (var command in (string[])["crdt inc -k early -t pncounter", "quorum put -k cart/0 -v early", "backup finish"])
            Assert.Contains("waiting for a restore", await PbmAsync(command.Split(' ')), StringComparison.Ordinal);
    }

    /// <summary>Derives the state of every store from the number of requests that each client has sent.</summary>
    private async Task HasStateAfterAsync(Dictionary<string, int> sent, bool takesOrders = true)
    {
        Assert.EndsWith($"| {sent["register"]}", (await PbmAsync("register", "get", "-k", "sold")).Trim(), StringComparison.Ordinal);
        Assert.Equal($"-{sent["transaction"]} {sent["transaction"]}", $"{await DoneAsync("GET", "registers/a")} {await DoneAsync("GET", "registers/z")}");
        Assert.Equal(
            Numbers("request").Sum(i => i % 2 == 0 ? 3 : -2),
            (int)(await JsonAsync("GET", "../v1.0/default/groups/web/state"))["group"]!["desiredCapacity"]!);
        Assert.Equal(sent["pncounter"], (int)(await JsonAsync("GET", "crdts/pncounter/pncounter?r=all"))["value"]!);
        const string OwnCopy = "crdts/op-counter/op-counter?r=local";
        await Eventually.HoldsAsync(async () => (await Task.WhenAll(Cluster.Nodes.Select(_ => JsonAsync("GET", OwnCopy))))
            .All(read => (int)read["value"]! == sent["op-counter"]));
        Assert.Equal(Texts(Numbers("set")), (await JsonAsync("GET", "crdts/aw-set/users?r=all"))["value"]!.AsArray().Select(one => $"{one}").Order());
        var objects = Cluster.Nodes[0].Client;
        foreach (var cart in Numbers("siblings").GroupBy(i => i % Carts))
            Assert.Equal(Texts(cart), (await objects.QuorumGetAsync($"cart/{cart.Key}", new(), Cancellation)).Values.Order());
        foreach (var i in Numbers("new object"))
            Assert.Equal([$"{i}"], (await objects.QuorumGetAsync($"orders/{i}", new(), Cancellation)).Values);
        if (!takesOrders)
            return;
        foreach (var i in Numbers("queue"))
            Assert.Equal($"{i}", $"{(await JsonAsync("POST", "recipes/queue/orders/take", "{}"))["value"]}");
        Assert.Equal(404, (await Http.SendAsync("POST", "v1/recipes/queue/orders/take", "{}")).Status);

        IEnumerable<int> Numbers(string client) => Enumerable.Range(0, sent[client]);

        static IEnumerable<string> Texts(IEnumerable<int> numbers) => numbers.Select(i => $"{i}").Order();
    }
}
