using System.Text;
using ActorDist.Client;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>The .NET client against a real cluster. Some tests kill the node that it is connected to.</summary>
[FullTier]
public sealed class ClientSpec(RealCluster cluster) : SystemSpec(cluster)
{
    [Fact]
    public async Task Each_write_applies_once_although_the_connected_node_is_killed()
    {
        var first = Cluster.Others(await Cluster.OldestAsync(Cancellation))[0];
        using var client = Connect([first, .. Cluster.Others(first)]);
        var name = $"client-{Guid.NewGuid():N}";
        for (var i = 1; i <= 60; i++)
        {
            if (i == 20)
                await first.KillAsync(Cancellation);
            Assert.Equal(i, await client.Registers.IncrementAsync(name, cancellation: Cancellation));
        }

        var refused = await Assert.ThrowsAsync<RefusedException>(async () =>
        {
            await client.Registers.PutAsync(name, "sixty", Cancellation);
            await client.Registers.IncrementAsync(name, cancellation: Cancellation);
        });
        Assert.Equal(409, refused.Status);
        var seen = (await client.Registers.GetAsync(name, Cancellation))!;
        Assert.Equal("sixty", seen.Text);
        Assert.NotNull(await client.Registers.ReplaceAsync(name, "a"u8.ToArray(), seen.Version, Cancellation));
        Assert.Null(await client.Registers.ReplaceAsync(name, "b"u8.ToArray(), seen.Version, Cancellation));
        Assert.True(await client.Registers.DeleteAsync(name, Cancellation));
        Assert.Null(await client.Registers.GetAsync(name, Cancellation));

        await client.Quorum.PutAsync("client", name, "book"u8.ToArray(), cancellation: Cancellation);
        await client.Quorum.PutAsync("client", name, "pen"u8.ToArray(), cancellation: Cancellation);
        // A put that a slow primary answered late can be stored twice.
        await Eventually.HoldsAsync(async () => Texts(await GetAsync()).ToList() is ["book", "pen"]);
        await Eventually.HoldsAsync(async () =>
        {
            await client.Quorum.PutAsync("client", name, "both"u8.ToArray(), await GetAsync(), Cancellation);
            return Texts(await GetAsync()).ToList() is ["both"];
        });

        Task<QuorumObject> GetAsync() => client.Quorum.GetAsync("client", name, Cancellation);

        // If a primary is slow, the next one also stores the put, so a value can appear twice.
        static IEnumerable<string> Texts(QuorumObject found) =>
            found.Values.Select(value => Encoding.UTF8.GetString(value.Span)).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task Quorum_settings_decide_which_requests_succeed_while_a_replica_is_dead()
    {
        var dead = Cluster.Others(await Cluster.OldestAsync(Cancellation))[0];
        using var client = new ClusterClient(new ClientOptions(Cluster.Others(dead)[0].Spec.Http) { Patience = TimeSpan.Zero });
        var name = $"settings-{Guid.NewGuid():N}";
        var everywhere = new QuorumSettings
        {
            N = Cluster.Nodes.Count,
            R = ReplicaCount.Majority,
            W = ReplicaCount.Majority,
            PR = 1,
            PW = 1,
            Sloppy = false,
            NotFoundOk = true,
            BasicQuorum = false,
            BlockingRepair = false,
            Timeout = TimeSpan.FromSeconds(8),
        };
        var majority = client.Quorum.With(everywhere);
        var all = client.Quorum.With(everywhere with { R = ReplicaCount.All, W = ReplicaCount.All, Timeout = TimeSpan.FromSeconds(0.5) });
        await dead.KillAsync(Cancellation);

        await majority.PutAsync("client", name, "one"u8.ToArray(), cancellation: Cancellation);
        var seen = await majority.GetAsync("client", name, Cancellation);
        Assert.Equal("one"u8.ToArray(), Assert.Single(seen.Values).ToArray());
        await Assert.ThrowsAsync<NotDoneException>(() => all.GetAsync("client", name, Cancellation));
        await Assert.ThrowsAsync<NotDoneException>(() => all.PutAsync("client", name, "two"u8.ToArray(), seen, Cancellation));
        await Assert.ThrowsAsync<NotDoneException>(() => all.DeleteAsync("client", name, seen, Cancellation));
    }

    [Fact]
    public async Task A_lock_is_exclusive_and_passes_to_the_waiter_with_a_higher_token()
    {
        using var one = Connect(Cluster.Nodes);
        using var other = Connect(Cluster.Nodes);
        var name = $"lock-{Guid.NewGuid():N}";
        var held = await one.Locks.AcquireAsync(name, TimeSpan.FromSeconds(2), Cancellation);
        var waiting = other.Locks.AcquireAsync(name, cancellation: Cancellation);
        // This waits longer than the lease, so the client must renew it.
        Assert.NotSame(waiting, await Task.WhenAny(waiting, Task.Delay(TimeSpan.FromSeconds(3), Cancellation)));
        Assert.False(held.Lost.IsCancellationRequested);
        await held.DisposeAsync();
        await using var next = await waiting;
        Assert.True(next.Token > held.Token);
    }

    [Fact]
    public async Task The_client_fails_over_to_discovered_nodes_if_its_only_configured_node_dies()
    {
        var first = Cluster.Others(await Cluster.OldestAsync(Cancellation))[0];
        using var client = Connect([first]);
        var (name, count) = ($"found-{Guid.NewGuid():N}", $"count-{Guid.NewGuid():N}");
        await client.Objects.CountAsync(count, 2, cancellation: Cancellation);
        await client.Objects.AddAsync(name, "milk", cancellation: Cancellation);
        await client.Objects.AddAsync(name, "salt", cancellation: Cancellation);
        await first.KillAsync(Cancellation);
        await client.Objects.RemoveAsync(name, "salt", cancellation: Cancellation);
        Assert.Equal(["milk"], await client.Objects.ElementsAsync(name, cancellation: Cancellation));
        Assert.Equal(2, await client.Objects.SumAsync(count, cancellation: Cancellation));
        Assert.Null(await client.Objects.GetAsync("text", $"nobody-{name}", cancellation: Cancellation));
    }

    [Fact]
    public async Task An_event_watch_survives_the_death_of_its_node_without_duplicates()
    {
        var first = Cluster.Others(await Cluster.OldestAsync(Cancellation))[0];
        using var client = Connect([first]);
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        bound.CancelAfter(RealCluster.Deadline);
        var (told, killedAt) = (new List<string>(), default(DateTimeOffset?));
        await foreach (var one in client.Events.WatchAsync(cancellation: bound.Token))
        {
            if (one.Row["id"] is { } id)
                told.Add((string)id!);
            if (killedAt is null)
            {
                killedAt = DateTimeOffset.UtcNow;
                await first.KillAsync(Cancellation);
            }

            // The stream also has earlier events, so check the time.
            if (string.Equals(one.Kind, "member-removed", StringComparison.Ordinal)
                && string.Equals((string)one.Row["subject"]!, first.Name, StringComparison.Ordinal)
                && (DateTimeOffset)one.Row["time"]! > killedAt)
            {
                break;
            }
        }

        Assert.Equal(told.Distinct(StringComparer.Ordinal), told);
        var members = (await client.AskAsync("cluster/members", Cancellation))!["members"]!.AsArray();
        Assert.DoesNotContain(members, member => string.Equals((string)member!["name"]!, first.Name, StringComparison.Ordinal));
        await client.DoAsync(HttpMethod.Post, $"v1/recipes/counter/{Guid.NewGuid():N}/add", new System.Text.Json.Nodes.JsonObject { ["number"] = 1 }, Cancellation);
    }

    [Fact]
    public async Task A_repeated_scaling_request_is_shown_as_a_replay()
    {
        using var client = Connect(Cluster.Nodes);
        var name = $"replay-{Guid.NewGuid():N}";

        Assert.False((await client.Groups.SubmitAsync(name, name, 1, Cancellation)).IsReplay);
        Assert.True((await client.Groups.SubmitAsync(name, name, 1, Cancellation)).IsReplay);
    }

    [Fact]
    public async Task A_repeated_keyed_transfer_applies_once_and_a_failed_condition_runs_the_else_steps()
    {
        using var client = Connect(Cluster.Nodes);
        var (from, to) = ($"from-{Guid.NewGuid():N}", $"to-{Guid.NewGuid():N}");
        await client.Registers.PutAsync(from, "100", Cancellation);
        var order = new Transaction
        {
            If = [Condition.Value(from, "100"), Condition.Absent(to)],
            Then = [Step.Increment(from, -30), Step.Increment(to, 30)],
            Else = [Step.Get(from)],
            Name = $"order-{from}",
        };
        foreach (var isRetry in (bool[])[false, true])
        {
            var moved = await client.Transactions.RunAsync(order, Cancellation);
            Assert.True(moved.Succeeded);
            Assert.Equal(isRetry, moved.IsReplay);
            Assert.Equal(["70", "30"], moved.Steps.Select(step => step.Value!.Text));
        }

        var late = await client.Transactions.RunAsync(order with { Name = null }, Cancellation);
        Assert.Equal((false, "70"), (late.Succeeded, Assert.Single(late.Steps).Value!.Text));
        var read = await client.Transactions.RunAsync(new Transaction { Then = [Step.Get(from), Step.Get(to), Step.Get("nobody")] }, Cancellation);
        Assert.Equal(["70", "30", null], read.Steps.Select(step => step.Value?.Text));
        Assert.Equal(409, (await Assert.ThrowsAsync<RefusedException>(() => client.Transactions.RunAsync(
            new Transaction { Then = [Step.Append(from, "x"), Step.Increment(from)] }, Cancellation))).Status);
    }

    [Fact]
    public async Task An_unfinished_work_item_is_redelivered()
    {
        using var client = Connect(Cluster.Nodes);
        var name = $"work-{Guid.NewGuid():N}";
        var waiting = client.Work.TakeAsync(name, cancellation: Cancellation);
        await client.Work.PutAsync(name, "resize", cancellation: Cancellation);
        var first = await waiting;
        await first.DisposeAsync();
        await using var again = await client.Work.TakeAsync(name, cancellation: Cancellation);
        Assert.Equal(("resize", "resize", true), (first.Text, again.Text, again.Token > first.Token));
        Assert.True(await again.DoneAsync(Cancellation));
        Assert.False(await again.DoneAsync(Cancellation));
    }

    [Fact]
    public async Task A_semaphore_enforces_its_limit_and_leadership_passes_on_with_a_higher_token()
    {
        using var client = Connect(Cluster.Nodes);
        var name = $"seats-{Guid.NewGuid():N}";
        var first = await client.Locks.AcquirePermitAsync(name, limit: 2, cancellation: Cancellation);
        await using var second = await client.Locks.AcquirePermitAsync(name, limit: 2, cancellation: Cancellation);
        var third = client.Locks.AcquirePermitAsync(name, limit: 2, cancellation: Cancellation);
        Assert.NotSame(third, await Task.WhenAny(third, Task.Delay(TimeSpan.FromMilliseconds(500), Cancellation)));
        await first.DisposeAsync();
        await (await third).DisposeAsync();

        var leader = await client.Locks.LeadAsync(name, cancellation: Cancellation);
        var next = client.Locks.LeadAsync(name, cancellation: Cancellation);
        await leader.DisposeAsync();
        await using var successor = await next;
        Assert.True(successor.Token > leader.Token);
    }

    private static ClusterClient Connect(IEnumerable<ActorDist.Harness.Processes.NodeProcess> nodes) => new(new ClientOptions([.. nodes.Select(node => node.Spec.Http)]));
}
