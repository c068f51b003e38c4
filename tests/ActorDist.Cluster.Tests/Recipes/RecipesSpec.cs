using System.Globalization;
using System.Text;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Recipes.Partitioning;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.Recipes.Sessions;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Recipes;

/// <summary>Recipes on three nodes in this process, which share nothing but messages.</summary>
public sealed class RecipesSpec(RecipeNodes shared) : IClassFixture<RecipeNodes>
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    /// <summary>The lease of a session that must get its grants before it expires. A stall of this length fails any operation.</summary>
    private static readonly TimeSpan Unrenewed = RegisterNodes.Settings.OperationTimeout;
    private readonly RegisterNodes _nodes = shared.Nodes;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_lock_passes_from_node_to_node_in_order_and_is_never_held_twice()
    {
        var (inside, granted) = (0, new List<long>());
        await Task.WhenAll(_nodes.Running.SelectMany(node => Enumerable.Range(0, 3).Select(_ => node)).Select(async node =>
        {
            await using var session = await node.Recipes.StartAsync(Lease, "spec");
            for (var i = 0; i < 5; i++)
            {
                await using var grant = await session.LockAsync("hot", Patience, Cancel);
                Assert.NotNull(grant);
                Assert.Equal(1, Interlocked.Increment(ref inside));
                lock (granted)
                    granted.Add(grant.Token);
                Interlocked.Decrement(ref inside);
            }
        }));
        Assert.Equal(45, granted.Count);
        Assert.Equal(granted.Order().Distinct(), granted);
    }

    [Fact]
    public async Task A_repeated_acquire_keeps_its_place_in_the_queue()
    {
        await using var holder = await _nodes["n1"].Recipes.StartAsync(Lease, "holder");
        await using var first = await _nodes["n1"].Recipes.StartAsync(Lease, "first");
        await using var second = await _nodes["n1"].Recipes.StartAsync(Lease, "second");
        var held = await holder.LockAsync("kept", Patience, Cancel);
        var (asks, after) = (Acquire(first), Acquire(second));
        var soon = TimeSpan.FromMilliseconds(50);
        Assert.True((await _nodes["n2"].Recipes.QueueAsync(LockMachine.KindName, "kept", asks, soon, Cancel)).Is(RecipeStatus.Waiting));
        Assert.True((await _nodes["n2"].Recipes.QueueAsync(LockMachine.KindName, "kept", after, soon, Cancel)).Is(RecipeStatus.Waiting));
        Assert.True((await _nodes["n3"].Recipes.QueueAsync(LockMachine.KindName, "kept", asks, soon, Cancel)).Is(RecipeStatus.Waiting));
        await held!.DisposeAsync();

        // The lock was granted while no request was waiting.
        var served = await _nodes["n3"].Recipes.QueueAsync(LockMachine.KindName, "kept", asks, Patience, Cancel);
        Assert.True(served.IsOk);
        Assert.True(served.Reply.Token > 0);
        Assert.True((await _nodes["n3"].Recipes.QueueAsync(LockMachine.KindName, "kept", after, soon, Cancel)).Is(RecipeStatus.Waiting));
        await Assert.ThrowsAsync<FormatException>(() => _nodes["n3"].Recipes.QueueAsync(LockMachine.KindName, "kept", asks with { Reentrant = true }, soon, Cancel));

        static RecipeCommand Acquire(RecipeSession session) => new(RecipeOperation.Acquire) { Session = $"{session.Id}" };
    }

    [Fact]
    public async Task A_take_whose_wait_runs_out_returns_the_item_of_another_copy()
    {
        var take = new RecipeCommand(RecipeOperation.Take);
        var recipes = _nodes["n1"].Recipes;
        Assert.True((await recipes.ExecuteAsync(QueueMachine.KindName, "copies", take, "taker")).Is(RecipeStatus.Empty));
        await recipes.ExecuteAsync(QueueMachine.KindName, "copies", new RecipeCommand(RecipeOperation.Put) { Data = "milk"u8.ToArray() });
        Assert.True((await recipes.ExecuteAsync(QueueMachine.KindName, "copies", take, "taker", Patience, Cancel)).IsOk);

        var copy = await _nodes["n2"].Recipes.ExecuteAsync(QueueMachine.KindName, "copies", take, "taker", TimeSpan.FromTicks(1), Cancel);

        Assert.True(copy.IsOk, $"{copy}");
    }

    /// <summary>As on a node with a full disk, the retry certainly fails. That says nothing about the first attempt.</summary>
    [Fact]
    public async Task An_acquire_that_may_have_been_granted_is_reported_as_unknown()
    {
        var node = _nodes["n1"];
        await using var session = await node.Recipes.StartAsync(Lease, "spec");
        var faltering = new RecipeClient(
            new FalteringConsensus(node.Consensus), node.Part<IRegisterWatch>(), node.Part<SessionGroups>(), node.Part<KnownSessions>(), node.Part<SessionEnd>(),
            node.Part<WaitEnds>(), node.Part<ActorSystem>(), node.Part<NodeEventLog>(), node.Part<RegisterSettings>(), node.Part<RecipeSettings>());
        var asked = await faltering.ExecuteAsync(LockMachine.KindName, "faltering", new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}" });
        Assert.Equal((OutcomeKind.Unknown, "no room on the disk"), (asked.Outcome, asked.Error));
        var held = await node.Recipes.WatchAsync(LockMachine.KindName, "faltering", after: -1, TimeSpan.Zero, Cancel);
        Assert.Equal($"{session.Id}", Assert.Single(RecipeMachine<GrantState>.StateOf(held!.Content).Holders).Session);
    }

    [Fact]
    [FullTier]
    public async Task Sessions_expire_although_their_sweeper_has_crashed_and_is_still_a_member()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, machines: [.. RecipeMachines.All]);
        // One of the three nodes sweeps each session group. With 16 groups, n3 almost certainly sweeps one.
        var groups = Enumerable.Range(1, 16).Select(i => $"spec-{i}").ToArray();
        foreach (var group in groups)
        {
            var open = new RecipeCommand(RecipeOperation.Open) { Number = RecipeLimits.MinLease };
            Assert.True((await nodes["n1"].Recipes.ExecuteAsync(SessionMachine.KindName, group, open)).IsOk);
        }

        nodes["n3"].Crash();
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        patience.CancelAfter(TimeSpan.FromSeconds(40));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        foreach (var group in groups)
        {
            while (await IsOpenAsync(group))
                await timer.WaitForNextTickAsync(patience.Token);
        }

        async Task<bool> IsOpenAsync(string group)
        {
            var state = await nodes["n1"].Recipes.ExecuteAsync(SessionMachine.KindName, group, new RecipeCommand(RecipeOperation.Get));
            return !state.IsOk || RecipeMachine<SessionGroupState>.StateOf(state.Reply.Data).Sessions.Any(session => !session.HasEnded);
        }
    }

    [Fact]
    public async Task An_expired_holders_lock_passes_on_with_a_higher_token_and_its_write_is_rejected()
    {
        var (dying, living) = (_nodes["n1"].Recipes, _nodes["n2"].Recipes);

        // This session is never renewed, as if its process were killed or paused.
        var (paused, _) = await dying.OpenAsync(Unrenewed, "paused");
        var acquire = new RecipeCommand(RecipeOperation.Acquire) { Session = $"{paused}" };
        var first = await dying.ExecuteAsync(LockMachine.KindName, "x", acquire);
        Assert.True(first.IsOk, first.Error);
        await using var session = await living.StartAsync(Lease, "next");
        await using var grant = await session.LockAsync("x", Patience, Cancel);
        Assert.True(grant!.Token > first.Reply.Token);
        Assert.True((await living.ExecuteAsync("fenced", "r", Write(grant.Token, "new"))).IsOk);
        Assert.True((await dying.ExecuteAsync("fenced", "r", Write(first.Reply.Token, "old"))).Is(RecipeStatus.Stale));
        Assert.True((await dying.ExecuteAsync(LockMachine.KindName, "x", acquire)).Is(RecipeStatus.Expired));
        var (lost, _) = await dying.RenewAsync([paused!.Value]);
        Assert.Equal([paused.Value], lost);
        Assert.Equal("recipe-granted", Assert.Single(_nodes["n1"].EventsOf("lock/x"), row => row.Kind.StartsWith("recipe", StringComparison.Ordinal) && row.Detail!.StartsWith("token", StringComparison.Ordinal)).Kind);
        Assert.Contains($"token {grant.Token}, ", Assert.Single(_nodes["n2"].EventsOf("lock/x"), row => row.Kind is "recipe-granted").Detail, StringComparison.Ordinal);
        Assert.Contains(_nodes.Running.SelectMany(node => node.EventsOf("lock/x")), row => row is { Kind: "recipe-released", Detail: { } why } && why.Contains("has ended", StringComparison.Ordinal));

        static RecipeCommand Write(long token, string value) =>
            new(RecipeOperation.Put) { Token = token, Data = Encoding.UTF8.GetBytes(value) };
    }

    [Fact]
    public async Task A_renewed_session_outlives_its_lease_and_a_disposed_one_releases_its_locks_at_once()
    {
        // A node without sessions stops its renewal timer, so the next session must start it again.
        await (await _nodes["n1"].Recipes.StartAsync(Lease, "earlier")).DisposeAsync();
        await Task.Delay(RecipeLimits.MinLease, Cancel);

        await using var waiting = await _nodes["n2"].Recipes.StartAsync(Lease, "waits");
        var lease = TimeSpan.FromSeconds(3);
        var session = await _nodes["n1"].Recipes.StartAsync(lease, "holds");
        var grant = await session.LockAsync("y", Patience, Cancel);
        Assert.Null(await waiting.LockAsync("y", 1.5 * lease, Cancel));
        Assert.False(session.Lost.IsCancellationRequested);
        var next = waiting.LockAsync("y", Patience, Cancel);
        await session.DisposeAsync();
        Assert.True((await next)!.Token > grant!.Token);
    }

    [Fact]
    public async Task A_double_barrier_releases_its_members_together()
    {
        await using var one = await _nodes["n1"].Recipes.StartAsync(Lease, "one");
        await using var two = await _nodes["n3"].Recipes.StartAsync(Lease, "two");
        var first = one.EnterAsync("gate", "a", 2, Patience, Cancel);
        Assert.True((await one.EnterAsync("gate", "a", 2, TimeSpan.FromMilliseconds(100), Cancel)).Is(RecipeStatus.Waiting));
        Assert.True((await two.EnterAsync("gate", "b", 2, Patience, Cancel)).IsOk);
        Assert.True((await first).IsOk);
        var left = one.LeaveAsync("gate", "a", Patience, Cancel);
        Assert.True((await two.LeaveAsync("gate", "b", Patience, Cancel)).IsOk);
        Assert.True((await left).IsOk);
    }

    [Theory]
    [InlineData(LockMachine.KindName)]
    [InlineData(ReadWriteLockMachine.KindName)]
    [InlineData(SemaphoreMachine.KindName)]
    [InlineData(ElectionMachine.KindName)]
    [InlineData(DoubleBarrierMachine.KindName)]
    public async Task A_waiter_that_times_out_or_cancels_leaves_the_queue(string kind)
    {
        var recipes = _nodes["n1"].Recipes;
        var isBarrier = string.Equals(kind, DoubleBarrierMachine.KindName, StringComparison.Ordinal);
        await using var one = await recipes.StartAsync(Lease, "one");
        await using var two = await _nodes["n2"].Recipes.StartAsync(Lease, "two");
        var ask = new RecipeCommand(isBarrier ? RecipeOperation.Join : RecipeOperation.Acquire) { Number = isBarrier ? 2 : 1, Limit = 1, Name = "a" };
        if (!isBarrier)
            Assert.True((await recipes.ExecuteAsync(kind, "left", ask with { Session = $"{one.Id}" })).IsOk);

        // The wait ends by timeout, and then by cancellation. A retry with the same key gets the same answer.
        var waits = ask with { Session = $"{two.Id}", Name = "b" };
        foreach (var key in (string?[])[null, "k", "k"])
            Assert.True((await recipes.ExecuteAsync(kind, "left", waits, key, TimeSpan.FromMilliseconds(100), Cancel)).Is(RecipeStatus.Waiting));
        using var leaving = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var gone = recipes.ExecuteAsync(kind, "left", waits, null, Patience, leaving.Token);
        await leaving.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => gone);
        if (isBarrier)
        {
            Assert.True((await recipes.ExecuteAsync(kind, "left", ask with { Session = $"{one.Id}" })).Is(RecipeStatus.Waiting));
        }
        else
        {
            var state = RecipeMachine<GrantState>.StateOf((await recipes.ExecuteAsync(kind, "left", new RecipeCommand(RecipeOperation.Get))).Reply.Data);
            Assert.Empty(state.Waiters);
            Assert.Equal($"{one.Id}", Assert.Single(state.Holders).Session);
        }
    }

    [Fact]
    public async Task A_barrier_lets_all_pass_when_it_is_lifted()
    {
        await _nodes["n1"].Recipes.ExecuteAsync(BarrierMachine.KindName, "b", new RecipeCommand(RecipeOperation.Set));
        var waits = _nodes.Running.Select(node => node.Recipes.ExecuteAsync(
            BarrierMachine.KindName, "b", new RecipeCommand(RecipeOperation.Get), null, Patience, Cancel)).ToArray();
        await _nodes["n2"].Recipes.ExecuteAsync(BarrierMachine.KindName, "b", new RecipeCommand(RecipeOperation.Lift));
        Assert.All(await Task.WhenAll(waits), result => Assert.True(result.Outcome == Core.Consensus.OutcomeKind.Done, result.Error));
    }

    [Fact]
    public async Task A_work_queue_delivers_every_item_at_least_once_although_a_consumer_dies()
    {
        const int Items = 30;
        foreach (var item in Enumerable.Range(0, Items))
            await Put(item);
        var (dead, _) = await _nodes["n1"].Recipes.OpenAsync(Unrenewed, "dies");
        for (var i = 0; i < 3; i++)
        {
            var abandoned = await _nodes["n1"].Recipes.ExecuteAsync(
                WorkQueueMachine.KindName, "jobs", new RecipeCommand(RecipeOperation.Take) { Session = $"{dead}" });
            Assert.True(abandoned.IsOk, $"{abandoned}");
        }

        var done = new List<string>();
        await using var worker = await _nodes["n3"].Recipes.StartAsync(Lease, "works");
        while (done.Count < Items)
        {
            var taken = await worker.TakeAsync("jobs", Patience, Cancel);
            Assert.True(taken.IsOk, $"{taken}");
            done.Add(Encoding.UTF8.GetString(taken.Reply.Data.Span));
            Assert.True((await _nodes["n2"].Recipes.ExecuteAsync(
                WorkQueueMachine.KindName, "jobs", new RecipeCommand(RecipeOperation.Acknowledge) { Token = taken.Reply.Token })).IsOk);
        }

        Assert.Equal(Enumerable.Range(0, Items), done.Select(item => int.Parse(item, CultureInfo.InvariantCulture)).Order());

        Task Put(int item) => _nodes["n2"].Recipes.ExecuteAsync(
            WorkQueueMachine.KindName,
            "jobs",
            new RecipeCommand(RecipeOperation.Put) { Data = Encoding.UTF8.GetBytes($"{item}"), Limit = 5 });
    }

    [Fact]
    public async Task Partitioners_share_the_items_release_only_what_moves_and_drain_it_first()
    {
        string[] items = ["1", "2", "3", "4", "5", "6"];
        var drained = new List<string>();
        await using var one = await _nodes["n1"].Recipes.StartAsync(Lease, "one");
        var two = await _nodes["n2"].Recipes.StartAsync(Lease, "two");
        var options = PartitionerOptions.Default with
        {
            DrainAsync = item =>
            {
                lock (drained)
                    drained.Add(item.Name);
                return Task.CompletedTask;
            },
        };
        await using var first = await SetPartitioner.JoinAsync(_nodes["n1"].Recipes, one, "set", "one", items, options);
        await Eventually.HoldsAsync(() => first.State == PartitionerState.Acquired && first.Owned.Count == 6);
        var epochs = first.Owned.ToDictionary(item => item.Name, item => item.Epoch, StringComparer.Ordinal);
        var duplicate = await Assert.ThrowsAsync<RecipeException>(
            () => SetPartitioner.JoinAsync(_nodes["n2"].Recipes, two, "set", "one", items, options));
        Assert.True(duplicate.Result.Is(RecipeStatus.Duplicate));
        await using var second = await SetPartitioner.JoinAsync(_nodes["n2"].Recipes, two, "set", "two", items, options);
        await Eventually.HoldsAsync(
            () => first.State == PartitionerState.Acquired && second is { State: PartitionerState.Acquired, Owned.Count: 3 });
        Assert.Equal(string.Join(' ', second.Owned.Select(item => item.Name)), string.Join(' ', drained.Order(StringComparer.Ordinal)));
        Assert.All(second.Owned, item => Assert.True(item.Epoch > epochs[item.Name]));
        Assert.All(first.Owned, item => Assert.Equal(epochs[item.Name], item.Epoch));
        await two.DisposeAsync();
        await Eventually.HoldsAsync(() => first.State == PartitionerState.Acquired && first.Owned.Count == 6);
        await Eventually.HoldsAsync(() => second.State == PartitionerState.Failure);
        Assert.Empty(second.Owned);
    }

    [Fact]
    public async Task An_owner_that_does_not_drain_in_time_has_the_item_revoked()
    {
        string[] items = ["1", "2"];
        await using var one = await _nodes["n1"].Recipes.StartAsync(Lease, "one");
        await using var two = await _nodes["n2"].Recipes.StartAsync(Lease, "two");

        // This member joins without a partitioner, so it never releases an item.
        await _nodes["n1"].Recipes.ExecuteAsync(
            "partition", "stuck", new RecipeCommand(RecipeOperation.Join) { Session = $"{one.Id}", Name = "stuck", Items = items });
        await using var second = await SetPartitioner.JoinAsync(
            _nodes["n2"].Recipes, two, "stuck", "two", items,
            new PartitionerOptions(DrainDeadline: TimeSpan.FromMilliseconds(300), AllocationTimeout: Patience));
        await Eventually.HoldsAsync(() => second is { State: PartitionerState.Acquired, Owned.Count: 1 });
    }

    [Fact]
    public async Task Invalid_commands_are_rejected_without_effect()
    {
        var recipes = _nodes["n1"].Recipes;
        await Assert.ThrowsAsync<FormatException>(() => recipes.ExecuteAsync("locks", "x", new RecipeCommand(RecipeOperation.Get)));
        await Assert.ThrowsAsync<FormatException>(() => recipes.ExecuteAsync("lock", "x", new RecipeCommand(RecipeOperation.Take)));
        await Assert.ThrowsAsync<FormatException>(() => recipes.ExecuteAsync("lock", "x", new RecipeCommand(RecipeOperation.Acquire)));
        var unknown = new RecipeCommand(RecipeOperation.Acquire) { Session = "nobody.1" };
        Assert.True((await recipes.ExecuteAsync("lock", "x", unknown)).Is(RecipeStatus.Expired));
        await Assert.ThrowsAsync<FormatException>(() => recipes.OpenAsync(TimeSpan.FromDays(2), ""));
    }
}
