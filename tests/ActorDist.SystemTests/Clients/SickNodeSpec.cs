using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>
/// The shipped client with default options, while one of three nodes is sick. The client knows nothing of the fault. Times are virtual.
/// </summary>
[FullTier]
public sealed class SickNodeSpec() : ClusterTest(ClusterSpec.Of(3, "production", freePorts: true, ["actordist.faults.enabled=on"]))
{
    private static readonly TimeSpan Promise = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private static readonly Dictionary<string, Func<ClusterClient, Task>> Calls = new(StringComparer.Ordinal)
    {
        ["scaling request"] = client => client.Groups.SubmitAsync(NewName(), "shop/web", 1, Cancellation),
        ["increment"] = client => client.Registers.IncrementAsync("counter", 1, Cancellation),
        ["get"] = client => client.Registers.GetAsync("counter", Cancellation),
        ["transaction"] = client => client.Transactions.RunAsync(new() { Then = [Step.Increment("a"), Step.Increment("b")] }, Cancellation),
        ["lock"] = async client => await (await client.Locks.AcquireAsync(NewName(), lease: null, Cancellation)).DisposeAsync(),
    };

    private int _rounds;

    private NodeProcess Oldest => Home.Node("n1");

    private NodeProcess Younger => Home.Node("n2");

    [SimulatedFact]
    public Task Calls_leave_a_paused_preferred_node() => AssertShortWaitsAsync(Younger, () => Younger.PauseAsync(Cancellation));

    [SimulatedFact]
    public Task Calls_avoid_a_paused_oldest_node() => AssertShortWaitsAsync(Younger, () => Oldest.PauseAsync(Cancellation));

    [SimulatedFact]
    public Task Calls_leave_a_node_that_is_cut_off_from_its_peers() => AssertShortWaitsAsync(Oldest, () => BreakAsync(Isolation(Oldest)));

    [SimulatedFact]
    public Task Calls_leave_a_node_whose_disk_hangs() => AssertShortWaitsAsync(Oldest, () => DelaySyncsAsync(Oldest, milliseconds: 60_000));

    /// <summary>Each call has its own client and its own age, so the fault meets every phase of the probes.</summary>
    [SimulatedFact]
    public async Task Calls_that_wait_on_a_busy_node_leave_it_if_it_is_cut_off()
    {
        using var warmUp = Connect(Oldest);
        await RunAsync(warmUp, Calls, rounds: 20);
        await Task.WhenAll(Cluster.Nodes.Select(node => DelaySyncsAsync(node, milliseconds: 220)));
        List<Task> calls = [];
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(75));
        while (calls.Count < 20 && await timer.WaitForNextTickAsync(Cancellation))
            calls.Add(SubmitFromNewClientAsync($"shop/web-{calls.Count}"));

        await BreakAsync(Isolation(Oldest));
        await Task.WhenAll(Cluster.Nodes.Select(node => DelaySyncsAsync(node, milliseconds: 0)));
        var faultAt = Cluster.Clock.Elapsed;
        await Task.WhenAll(calls);

        Assert.InRange(Cluster.Clock.Elapsed - faultAt, TimeSpan.Zero, Promise);

        async Task SubmitFromNewClientAsync(string group)
        {
            using var client = Connect(Oldest);
            await client.Groups.SubmitAsync(NewName(), group, 1, Cancellation);
        }
    }

    [SimulatedFact]
    public async Task A_client_that_waits_for_a_lock_gets_it_although_its_node_is_paused()
    {
        using var holder = Connect(Oldest);
        using var waiter = Connect(Younger);
        var held = await holder.Locks.AcquireAsync("report", lease: null, Cancellation);
        var acquired = waiter.Locks.AcquireAsync("report", lease: null, Cancellation);
        await Eventually.HoldsAsync(async () =>
            (await holder.AskAsync("v1/recipes/lock/report", Cancellation))?["state"]?["waiters"]?.AsArray().Count == 1);
        await RunAsync(holder, Calls, rounds: 8);

        await Younger.PauseAsync(Cancellation);
        await held.DisposeAsync();

        await using var granted = await acquired.WaitAsync(Promise, Cancellation);
        Assert.True(granted.Token > held.Token);
    }

    [SimulatedFact]
    public Task A_node_with_a_slow_disk_is_avoided_until_it_recovers() =>
        AssertSlowNodeIsAvoidedAsync(node => DelaySyncsAsync(node, milliseconds: 400), node => DelaySyncsAsync(node, milliseconds: 0));

    [SimulatedFact]
    public Task A_node_with_a_slow_link_is_avoided_until_it_recovers() => AssertSlowNodeIsAvoidedAsync(
        node => BreakAsync(new LinkFault.Slow(Delay: "200ms") { Only = Isolation(node) }),
        _ => new FaultSwitchLinks(() => Cluster.Nodes).HealAsync(Cancellation));

    [SimulatedFact]
    public async Task The_other_nodes_stay_ready_throughout_the_failover_of_the_oldest()
    {
        await Oldest.PauseAsync(Cancellation);

        using var timer = new PeriodicTimer(Interval);
        for (var check = 0; check < 100 && await timer.WaitForNextTickAsync(Cancellation); check++)
        {
            foreach (var node in Cluster.Others(Oldest))
            {
                var reply = await GetAsync(node, "ready");
                Assert.True(reply.IsDone, $"{node.Name} after {check * Interval}: {reply.Error}");
            }
        }
    }

    private static string NewName() => Random.Shared.GetHexString(16);

    private static Task<Reply> GetAsync(NodeProcess node, string route) =>
        NodeHttp.SendAsync(HttpMethod.Get, new Uri(node.Spec.Http, route), body: null, RealCluster.Deadline, Cancellation);

    private static Task DelaySyncsAsync(NodeProcess node, int milliseconds)
    {
        ProcessTable.Current.DelaySyncs(node.Identity!.Value, TimeSpan.FromMilliseconds(milliseconds));
        return Task.CompletedTask;
    }

    private LinkFault.Partition Isolation(NodeProcess node) => new([node.Name], [.. Cluster.Others(node).Select(other => other.Name)]);

    private Task BreakAsync(LinkFault fault) => new FaultSwitchLinks(() => Cluster.Nodes).BreakAsync(fault, Cancellation);

    private ClusterClient Connect(NodeProcess preferred) =>
        new(new ClientOptions([.. Cluster.Others(preferred).Prepend(preferred).Select(node => node.Spec.Http)]));

    private async Task AssertShortWaitsAsync(NodeProcess preferred, Func<Task> fault)
    {
        using var client = Connect(preferred);
        await RunAsync(client, Calls, rounds: 40);

        await fault();
        var longest = await RunAsync(client, Calls, rounds: 20);

        Assert.All(longest, each => Assert.True(each.Value <= Promise, $"The longest {each.Key} took {each.Value}."));
        await AssertEachCallAppliedOnceAsync(client);
    }

    /// <summary>Each node takes its turn, because one of them is the preferred proposer of the counter.</summary>
    private async Task AssertSlowNodeIsAvoidedAsync(Func<NodeProcess, Task> slowDown, Func<NodeProcess, Task> heal)
    {
        Dictionary<string, Func<ClusterClient, Task>> withCrdt = new(Calls, StringComparer.Ordinal)
        {
            ["CRDT update"] = client => client.Objects.CountAsync("visits", 1, Reach.Majority, Cancellation),
        };
        foreach (var node in Cluster.Nodes)
        {
            using var client = Connect(node);
            await RunAsync(client, withCrdt, rounds: 8);

            // Transactions that began on the slow node keep competing for their keys for a few seconds.
            await slowDown(node);
            await RunAsync(client, withCrdt, rounds: 32);
            var longest = await RunAsync(client, withCrdt, rounds: 8);

            Assert.All(longest, each => Assert.True(each.Value.TotalMilliseconds < 200, $"With {node.Name} slow: {each}"));
            Assert.True((await GetAsync(node, "alive")).AdvisesAnotherNode);

            await heal(node);
            await RunAsync(client, withCrdt, rounds: 8);
            Assert.False((await GetAsync(node, "alive")).AdvisesAnotherNode);
            await AssertEachCallAppliedOnceAsync(client);
        }
    }

    private async Task AssertEachCallAppliedOnceAsync(ClusterClient client)
    {
        foreach (var register in (string[])["counter", "a", "b"])
            Assert.Equal($"{_rounds}", (await client.Registers.GetAsync(register, Cancellation))?.Text);

        var group = await client.AskAsync("v1.0/shop/groups/web/state", Cancellation);
        Assert.Equal(_rounds, (int?)group?["group"]?["desiredCapacity"]);
    }

    /// <summary>Starts one call of each kind per round, without waiting for the earlier ones. Returns each kind's longest wait.</summary>
    private async Task<Dictionary<string, TimeSpan>> RunAsync(
        ClusterClient client, Dictionary<string, Func<ClusterClient, Task>> calls, int rounds)
    {
        List<Task<KeyValuePair<string, TimeSpan>>> started = [];
        using var timer = new PeriodicTimer(Interval);
        for (var round = 0; round < rounds; round++)
        {
            started.AddRange(calls.Keys.Select(TimeAsync));
            await timer.WaitForNextTickAsync(Cancellation);
        }

        _rounds += rounds;
        var waits = await Task.WhenAll(started);
        return calls.Keys.ToDictionary(kind => kind, LongestOf, StringComparer.Ordinal);

        TimeSpan LongestOf(string kind) => waits.Where(wait => kind.Equals(wait.Key, StringComparison.Ordinal)).Max(wait => wait.Value);

        async Task<KeyValuePair<string, TimeSpan>> TimeAsync(string kind)
        {
            var began = Cluster.Clock.Elapsed;
            await calls[kind](client);
            return new(kind, Cluster.Clock.Elapsed - began);
        }
    }
}
