using ActorDist.Cluster.Backups.Parts;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Recipes.Partitioning;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Cluster.Tests.Recipes;

/// <summary>Several callers use one lock session.</summary>
[FullTier]
public sealed class SharedSessionSpec(RecipeNodes shared) : IClassFixture<RecipeNodes>
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(60);

    public static TheoryData<string> Kinds => ["lock", "rwlock", "semaphore", "election"];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private IRecipes Recipes => shared.Nodes["n1"].Recipes;

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task A_rejected_call_changes_nothing(string kind)
    {
        await using var session = await StartAsync();
        var grant = await AcquireAsync(session, kind, "rejected");
        var error = await Assert.ThrowsAsync<RecipeException>(() => AcquireAsync(session, kind, "rejected"));
        Assert.True(error.Result.Is(RecipeStatus.AlreadyHeld));
        Assert.Equal(grant!.Token, Assert.Single((await StateAsync(kind, "rejected")).Holders).Token);
    }

    [Fact]
    public async Task An_acquire_that_arrives_after_its_session_was_forgotten_is_undone()
    {
        await using var session = await StartAsync();
        var kept = await session.ReadLockAsync("kept", Long, Cancel);
        var late = new RecipeCommand(RecipeOperation.Acquire) { Session = "forgotten.1" };
        var answer = await shared.Nodes["n1"].Consensus.ExecuteAsync(new RegisterKey("lock", "late"), late.Encode(), default);
        Assert.Equal(RecipeStatus.Ok, RecipeReply.Decode(answer.Outcome.Reply).Status);

        Assert.NotNull(await AcquireAsync(session, "lock", "late"));

        Assert.Equal(kept!.Token, Assert.Single((await StateAsync("rwlock", "kept")).Holders).Token);
    }

    [Fact]
    public async Task A_rejected_upgrade_keeps_the_read_lock()
    {
        await using var session = await StartAsync();
        await session.ReadLockAsync("upgrade", Long, Cancel);
        await Assert.ThrowsAsync<RecipeException>(() => session.WriteLockAsync("upgrade", Long, Cancel));
        Assert.Single((await StateAsync("rwlock", "upgrade")).Holders);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public async Task One_of_two_concurrent_calls_is_granted(string kind)
    {
        await using var holder = await StartAsync();
        await using var session = await StartAsync();
        var held = await AcquireAsync(holder, kind, "twice");
        Task<Grant?>[] calls = [AcquireAsync(session, kind, "twice"), AcquireAsync(session, kind, "twice")];
        await QueuedAsync(kind, "twice");
        await held!.DisposeAsync();
        await Assert.ThrowsAsync<RecipeException>(() => Task.WhenAll(calls));
        var grant = await Assert.Single(calls, call => call.IsCompletedSuccessfully);
        Assert.Equal(grant!.Token, Assert.Single((await StateAsync(kind, "twice")).Holders).Token);
    }

    [Fact]
    public async Task One_of_two_concurrent_commands_is_granted()
    {
        await using var holder = await StartAsync();
        await using var session = await StartAsync();
        var held = await holder.LockAsync("commands", Long, Cancel);
        var acquire = new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}" };
        var calls = Task.WhenAll(Enumerable.Range(0, 2).Select(_ => Recipes.ExecuteAsync("lock", "commands", acquire, null, Long, Cancel)));
        await QueuedAsync("lock", "commands");
        await held!.DisposeAsync();
        Assert.Equal([RecipeStatus.Ok, RecipeStatus.AlreadyHeld], (await calls).Select(result => result.Reply.Status).Order());
    }

    [Theory]
    [InlineData(false, null, null, RecipeStatus.AlreadyHeld)]
    [InlineData(true, null, null, RecipeStatus.AlreadyHeld)]
    [InlineData(false, "a", "b", RecipeStatus.AlreadyHeld)]
    [InlineData(false, "a", "a", RecipeStatus.Ok)]
    public async Task An_earlier_wait_gets_the_grant_only_with_the_same_key(bool isQueued, string? key, string? other, RecipeStatus status)
    {
        await using var holder = await StartAsync();
        await using var session = await StartAsync();
        var name = $"two-nodes-{isQueued}-{other}";
        var held = await holder.LockAsync(name, Long, Cancel);
        var acquire = new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}" };
        if (isQueued)
            await Recipes.ExecuteAsync("lock", name, acquire);
        var (first, second) = (await WaitAtAsync("n2", key), await WaitAtAsync("n3", other));
        Assert.Equal(0, (await Recipes.ExecuteAsync("lock", name, acquire, key)).Reply.Token);
        Assert.Equal(0, Assert.Single((await StateAsync("lock", name)).Waiters).Token);

        await held!.DisposeAsync();

        var token = Assert.Single((await StateAsync("lock", name)).Holders).Token;
        Assert.Equal(
            [(status, token), (RecipeStatus.Ok, token)],
            (await Task.WhenAll(first, second)).Select(result => (result.Reply.Status, result.Reply.Token)));

        async Task<Task<RecipeResult>> WaitAtAsync(string node, string? idempotencyKey)
        {
            var queued = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            var call = FaultyLocks.At(shared.Nodes[node], async send =>
            {
                var answer = await send();
                queued.TrySetResult();
                return answer;
            }).ExecuteAsync("lock", name, acquire, idempotencyKey, Long, Cancel);
            await queued.Task.WaitAsync(Long, Cancel);
            return call;
        }
    }

    [Fact]
    public async Task A_node_at_its_limit_of_waiting_callers_rejects_more_until_one_ends()
    {
        var recipes = ActivatorUtilities.CreateInstance<RecipeClient>(
            shared.Nodes["n1"].Part<IServiceProvider>(), RecipeSettings.Default with { MaxWaits = 1 });
        var waiting = TakeAsync(key: null);
        Assert.Equal(OutcomeKind.Failed, (await TakeAsync(key: null)).Outcome);
        Assert.Equal(OutcomeKind.Unknown, (await TakeAsync("may be a retry")).Outcome);
        for (var i = 0; i < 2; i++)
            await recipes.ExecuteAsync("queue", "crowded", new RecipeCommand(RecipeOperation.Put));
        Assert.True((await waiting).IsOk);
        Assert.True((await TakeAsync(key: null)).IsOk);

        Task<RecipeResult> TakeAsync(string? key) =>
            recipes.ExecuteAsync("queue", "crowded", new RecipeCommand(RecipeOperation.Take), key, Long, Cancel);
    }

    [Fact]
    public async Task A_scan_returns_the_job_of_an_overfull_queue_only_if_its_session_is_gone()
    {
        var (node, key) = (shared.Nodes["n1"], new RegisterKey("work-queue/overfull"));

        // 67 jobs of 960 bytes and one of 668, as an earlier release stored them.
        byte[] content = [1, 68, .. Enumerable.Range(1, 68).SelectMany(id => Job((byte)id, id < 68 ? 960 : 668))];
        var states = new RegisterStates(node.Part<ReplicaEngine>(), Long);
        await Recipes.ExecuteAsync("work-queue", "overfull", new(RecipeOperation.Put) { Limit = 3 });
        var stored = await states.ReadAsync(key);
        await states.ReplaceAsync(key, stored.With(content), stored.Version, 1000);
        var take = new RecipeCommand(RecipeOperation.Take) { Session = "forgotten.1" };
        Assert.Equal(1, RecipeReply.Decode((await node.Consensus.ExecuteAsync(key, take.Encode(), default)).Outcome.Reply).Number);
        Assert.True(await node.Part<SessionEnd>().ScanAsync(Cancel));

        await using var session = await StartAsync();
        var again = await Recipes.ExecuteAsync("work-queue", "overfull", take with { Session = $"{session.Id}" });
        Assert.Equal(1, again.Reply.Number);
        Assert.True(await node.Part<SessionEnd>().ScanAsync(Cancel));
        Assert.True((await Recipes.ExecuteAsync("work-queue", "overfull", new(RecipeOperation.Acknowledge) { Token = again.Reply.Token })).IsOk);

        static byte[] Job(byte id, int size) => [id, (byte)((size & 0x7F) | 0x80), (byte)(size >> 7), .. new byte[size], 3, 0, 0, 0, 0];
    }

    /// <summary>The client has retried at another node and holds the lock when the first node notices that the client has gone.</summary>
    [Fact]
    public async Task An_abandoned_wait_does_not_release_the_grant_of_its_retry()
    {
        await using var holder = await StartAsync();
        await using var session = await StartAsync();
        var held = await holder.LockAsync("retried", Long, Cancel);
        var acquire = new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}" };
        var resume = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var paused = FaultyLocks.At(shared.Nodes["n2"], async send =>
        {
            var answer = await send();
            await resume.Task;
            return answer;
        });
        var abandoned = paused.ExecuteAsync("lock", "retried", acquire, null, TimeSpan.Zero, Cancel);
        await QueuedAsync("lock", "retried");
        await held!.DisposeAsync();
        var retry = await Recipes.QueueAsync("lock", "retried", acquire, Long, Cancel);
        resume.SetResult();
        await abandoned;
        Assert.Equal(retry.Reply.Token, Assert.Single((await StateAsync("lock", "retried")).Holders).Token);
    }

    [Fact]
    public async Task Each_reentrant_grant_releases_once()
    {
        await using var session = await StartAsync();
        var outer = await session.LockAsync("nested", Long, Cancel, reentrant: true);
        var inner = await session.LockAsync("nested", Long, Cancel, reentrant: true);
        Assert.Equal(2, Assert.Single((await StateAsync("lock", "nested")).Holders).Depth);
        Assert.True((await inner!.ReleaseAsync()).IsOk);
        await inner.DisposeAsync();
        Assert.Equal(1, Assert.Single((await StateAsync("lock", "nested")).Holders).Depth);
        Assert.True((await outer!.ReleaseAsync()).IsOk);
        Assert.True((await StateAsync("lock", "nested")).IsEmpty);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_session_uses_any_number_of_locks_and_its_end_frees_them_all(bool isClosed)
    {
        await using var session = await StartAsync();
        var names = Enumerable.Range(0, RecipeLimits.MaxAttachments + 50).Select(i => $"many-{isClosed}-{i}").ToArray();
        foreach (var batch in names.Chunk(32))
        {
            var grants = await Task.WhenAll(batch.Select(name => session.LockAsync(name, Long, Cancel)));
            await Task.WhenAll(grants.Skip(8).Select(grant => grant!.ReleaseAsync()));
        }

        // Ending only the session's record leaves the locks to the sweeper, as an expiry does.
        await (isClosed
            ? Recipes.CloseAsync(session.Id)
            : Recipes.ExecuteAsync("session", session.Id.Group, new RecipeCommand(RecipeOperation.Close) { Number = session.Id.Number }));
        await Eventually.HoldsAsync(async () => (await Task.WhenAll(names.Select(name => StateAsync("lock", name)))).All(s => s.IsEmpty));
    }

    [Theory]
    [InlineData(-TimeSpan.TicksPerMillisecond)]
    [InlineData(long.MaxValue)]
    public async Task An_infinite_timeout_waits(long ticks)
    {
        var (forever, name) = (TimeSpan.FromTicks(ticks), $"forever{ticks}");
        await using var holder = await StartAsync();
        await using var session = await StartAsync();
        var held = await holder.LockAsync(name, forever, Cancel);
        var take = Recipes.ExecuteAsync("queue", name, new RecipeCommand(RecipeOperation.Take), null, forever, Cancel);
        var watch = Recipes.WatchAsync("lock", name, held!.Token + 1, forever, Cancel);
        var next = session.LockAsync(name, forever, Cancel);
        await Eventually.HoldsAsync(async () => next.IsCompleted || (await StateAsync("lock", name)).Waiters.Count == 1);
        await held.DisposeAsync();
        await Recipes.ExecuteAsync("queue", name, new RecipeCommand(RecipeOperation.Put));
        Assert.NotNull(await next.WaitAsync(Long, Cancel));
        Assert.NotNull(await watch.WaitAsync(Long, Cancel));
        Assert.True((await take.WaitAsync(Long, Cancel)).IsOk);
    }

    [Fact]
    public async Task A_partition_member_has_one_partitioner_and_leaves_once()
    {
        await using var session = await StartAsync();
        var first = await JoinAsync();
        await Assert.ThrowsAsync<RecipeException>(JoinAsync);
        await first.DisposeAsync();
        await using var second = await JoinAsync();
        await first.DisposeAsync();
        await Eventually.HoldsAsync(() => second.Owned.Count == 1);

        Task<SetPartitioner> JoinAsync() => SetPartitioner.JoinAsync(
            Recipes, session, "once", "a", ["1"], new PartitionerOptions(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan));
    }

    [Fact]
    public Task Random_calls_with_lost_messages_match_the_model() => Random_calls_match_the_model(seed: 3, percentLost: 15);

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 0)]
    [InlineData(4, 30)]
    public Task Random_calls_match_the_model(int seed, int percentLost) => new LockModel(shared.Nodes, seed, percentLost).RunAsync();

    [Fact]
    public Task Random_commands_with_lost_replies_get_each_grant_once() => Random_commands_get_each_grant_once(seed: 5, percentLost: 20);

    [Theory]
    [InlineData(6, 0)]
    [InlineData(7, 10)]
    [InlineData(8, 40)]
    public Task Random_commands_get_each_grant_once(int seed, int percentLost) =>
        new LockModel(shared.Nodes, seed, percentLost).RunCommandsAsync();

    [Fact]
    public async Task Calls_that_share_a_queue_position_count_as_retries_and_get_the_same_grant()
    {
        await using var session = await StartAsync();
        var held = await session.LockAsync("polled", Long, Cancel, "holder");
        var acquire = new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}" };
        var calls = Task.WhenAll(shared.Nodes.Running.Select(node => node.Recipes.QueueAsync("lock", "polled", acquire, Long, Cancel)));
        await QueuedAsync("lock", "polled");

        await held!.DisposeAsync();

        RecipeResult[] results = [.. await calls, await Recipes.QueueAsync("lock", "polled", acquire, Long, Cancel)];
        var token = Assert.Single((await StateAsync("lock", "polled")).Holders).Token;
        Assert.All(results, result => Assert.Equal((true, token), (result.IsOk, result.Reply.Token)));
    }

    [Theory]
    [InlineData(null, true, OutcomeKind.Unknown, RecipeStatus.AlreadyHeld)]
    [InlineData("k", true, OutcomeKind.Done, RecipeStatus.AlreadyHeld)]
    [InlineData("k", false, OutcomeKind.Done, RecipeStatus.Ok)]
    public async Task A_lost_reply_does_not_hand_out_another_calls_grant(string? key, bool isHeld, OutcomeKind outcome, RecipeStatus status)
    {
        await using var session = await StartAsync();
        var (name, acquire) = ($"lost-{key}-{isHeld}", new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}" });
        if (isHeld)
            await Recipes.ExecuteAsync("lock", name, acquire);

        var result = await LosingFirstReply().ExecuteAsync("lock", name, acquire, key);

        Assert.Equal((outcome, status), (result.Outcome, result.Reply.Status));
    }

    [Fact]
    public async Task A_session_gets_its_grant_despite_a_lost_reply()
    {
        await using var session = await LosingFirstReply().StartAsync(Long, "spec");
        Assert.NotNull(await session.LockAsync("lost-in-session", Long, Cancel));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(60)]
    public async Task A_delayed_acquire_does_not_receive_the_grant_of_a_later_acquire(int seconds)
    {
        await using var session = await StartAsync();
        var (name, acquire) = ($"rejoined-{seconds}", new RecipeCommand(RecipeOperation.Acquire) { Session = $"{session.Id}" });
        var held = await session.LockAsync(name, Long, Cancel, "holder");
        var resume = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var paused = FaultyLocks.At(shared.Nodes["n2"], async send =>
        {
            var answer = await send();
            await resume.Task;
            return answer;
        }).ExecuteAsync("lock", name, acquire, null, TimeSpan.FromSeconds(seconds), Cancel);
        await QueuedAsync("lock", name);
        await Recipes.ExecuteAsync("lock", name, acquire with { Operation = RecipeOperation.Release });
        var later = Recipes.ExecuteAsync("lock", name, acquire, null, Long, Cancel);
        await QueuedAsync("lock", name);
        await held!.DisposeAsync();
        Assert.True((await later).IsOk);

        resume.SetResult();

        Assert.Equal(RecipeStatus.AlreadyHeld, (await paused).Reply.Status);
    }

    private IRecipes LosingFirstReply()
    {
        var (sent, lost) = (0, new Outcome(OutcomeKind.Unknown, null, default, "lost"));
        return FaultyLocks.At(shared.Nodes["n2"], async send => sent++ == 0 ? await send() with { Outcome = lost } : await send());
    }

    private static Task<Grant?> AcquireAsync(RecipeSession session, string kind, string name) => kind switch
    {
        "lock" => session.LockAsync(name, Long, Cancel),
        "rwlock" => session.WriteLockAsync(name, Long, Cancel),
        "semaphore" => session.PermitsAsync(name, 2, 2, Long, Cancel),
        _ => session.CampaignAsync(name, default, Long, Cancel),
    };

    private Task<RecipeSession> StartAsync() => Recipes.StartAsync(Long, "spec");

    private Task<GrantState> StateAsync(string kind, string name) => LockModel.StateAsync(Recipes, kind, name);

    private Task QueuedAsync(string kind, string name) => Eventually.HoldsAsync(async () => (await StateAsync(kind, name)).Waiters.Count > 0);
}
