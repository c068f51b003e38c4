using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using Xunit;
using ModelNode = ActorDist.Autoscale.Tests.Requests.ModelCluster.Node;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>Any node takes any request here, as if every request had several owners.</summary>
public sealed class RequestModelTests
{
    private const int Duration = 3000;

    [Fact]
    public void Should_execute_once_with_old_data_crashes_late_messages_and_restores() => Sweep(first: 0, count: 6);

    [Fact]
    [FullTier]
    public void Should_execute_once_for_many_seeds() => Sweep(first: 6, count: 100);

    [Theory]
    [InlineData(10)]
    [InlineData(480)]
    public void Should_batch_a_burst_without_idempotency_keys(int idBytes)
    {
        var cluster = new ModelCluster(1);
        ModelNode[] nodes = [.. Enumerable.Range(0, 3).Select(_ => new ModelNode(cluster))];
        var group = Create(cluster, "acme", "web");
        var (before, registers, count) = (cluster.Operations, cluster.Registers, 450);

        var writes = cluster.Run(() => Task.WhenAll(Enumerable.Range(0, count)
            .Select(i => nodes[i % 3].Store.WriteAsync(new ScalingEffect($"{i}".PadRight(idBytes, 'x'), group, 1)))));

        Assert.Equal([EffectWrite.Written], writes.Distinct());
        Assert.Equal(count, cluster.Applied.Count);
        Assert.Equal(0, cluster.IdempotencyRecords);
        Assert.Equal(count, cluster.Registers - registers);
        Assert.InRange(cluster.Operations - before, 2 * count, 3 * count);
    }

    [Theory]
    [InlineData("acme/")]
    [InlineData("")]
    public void A_request_costs_three_register_operations_even_among_many_groups(string tenant)
    {
        var cluster = new ModelCluster(1);
        var node = new ModelNode(cluster);
        for (var i = 0; i < 100; i++)
            Create(cluster, "acme", $"web-{i}");
        Cost("first", "web-0");

        Assert.Equal(3, Cost("second", "web-77"));
        Assert.Equal(3, Cost("third", "web-77"));

        int Cost(string id, string name)
        {
            var before = cluster.Operations;
            Assert.Equal(EffectWrite.Written, cluster.Run(() => node.Store.WriteAsync(new ScalingEffect(id, tenant + name, 1))));
            return cluster.Operations - before;
        }
    }

    [Fact]
    public void Should_not_repeat_a_request_that_was_stored_without_a_target()
    {
        var cluster = new ModelCluster(1);
        var node = new ModelNode(cluster);
        var effect = new ScalingEffect("old", Create(cluster, "acme", "web"), 1);
        cluster.Run(() => new RegisterEffectStore(node).WriteAsync(effect));

        Assert.Equal(EffectWriteStatus.Conflict, cluster.Run(() => node.Store.WriteAsync(effect with { Change = 2 })).Status);
        Assert.Equal(EffectWriteStatus.Written, cluster.Run(() => node.Store.WriteAsync(effect)).Status);
        Assert.True(cluster.Run(() => node.Store.ScaleAsync(effect)).Answer!.Reply!.IsReplay);
        Assert.Equal([effect], List(cluster));
        Assert.Empty(cluster.Applied);
    }

    [Fact]
    public void Should_not_report_a_rejected_request_as_the_effect_of_its_id()
    {
        var cluster = new ModelCluster(1);
        var (store, effect) = (new ModelNode(cluster).Store, new ScalingEffect("order", $"acme/{Guid.NewGuid()}", 1));

        foreach (var change in (int[])[1, 2, 1])
            Assert.Equal(EffectWriteStatus.Refused, cluster.Run(() => store.WriteAsync(effect with { Change = change })).Status);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Should_finish_the_requests_of_crashed_owners_once(bool ownersRecordApart)
    {
        var cluster = new ModelCluster(1);
        var survivor = new ModelNode(cluster);
        var effects = CrashOwnersAtEveryStep(cluster, ownersRecordApart);
        var registers = new RequestRegisters(survivor);
        var recorded = effects.Count(effect => cluster.Run(() => registers.ReadAsync(effect.RequestId)).Effect is not null);
        Assert.InRange(cluster.Applied.Count, recorded + 1, effects.Count - 1);
        Assert.Equal(cluster.Applied.Count, List(cluster).Count);
        var recordedApart = cluster.Run(() => new RegisterEffectStore(survivor).ListAsync("", 100)).Effects;
        Assert.Equal(ownersRecordApart, recordedApart.Count > 0);

        var statuses = effects.ConvertAll(effect => cluster.Run(() => survivor.Store.WriteAsync(effect)).Status);

        Assert.Equal([EffectWriteStatus.Written], statuses.Distinct());
        Assert.Equal(effects.Select(effect => (effect.RequestId, 1)), cluster.Applied.OrderBy(one => one.Id, StringComparer.Ordinal));
        Assert.Equal(effects, List(cluster));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Should_find_exactly_the_applied_requests_of_crashed_owners(bool ownersRecordApart)
    {
        var cluster = new ModelCluster(1);
        var survivor = new ModelNode(cluster);
        var effects = CrashOwnersAtEveryStep(cluster, ownersRecordApart);
        var applied = cluster.Applied.ToList();

        var reads = effects.ConvertAll(effect => cluster.Run(() => survivor.Store.ReadAsync(effect.RequestId)));

        Assert.Equal(effects.Select(effect => new EffectRead(applied.Contains((effect.RequestId, 1)) ? effect : null)), reads);
        Assert.Equal(applied, cluster.Applied);
    }

    [Fact]
    public void An_applied_request_of_a_crashed_owner_is_found_after_its_group_is_deleted()
    {
        var cluster = new ModelCluster(1);
        var survivor = new ModelNode(cluster);
        foreach (var effect in CrashOwnersAtEveryStep(cluster))
            cluster.After(0, () => _ = DeleteAsync(survivor, effect.GroupId));
        cluster.Run();

        var reads = cluster.Applied.ConvertAll(one => cluster.Run(() => survivor.Store.ReadAsync(one.Id)));

        Assert.All(cluster.AppliedTo, one => Assert.Null(cluster.Run(() => survivor.Groups.ReadAsync(one.Group))));
        Assert.NotEmpty(reads);
        Assert.All(reads, read => Assert.NotNull(read.Effect));
    }

    private static List<ScalingEffect> CrashOwnersAtEveryStep(ModelCluster cluster, bool recordsApart = false) =>
    [
        .. Enumerable.Range(0, 24).Select(crashAt =>
        {
            var owner = new ModelNode(cluster) { RecordsApart = recordsApart };
            var effect = new ScalingEffect($"r{crashAt:00}", Create(cluster, "acme", $"g{crashAt}"), 1);
            cluster.After(0, () => _ = owner.Store.WriteAsync(effect));
            cluster.After(crashAt, () => owner.IsCrashed = true);
            cluster.Run();
            return effect;
        }),
    ];

    private static List<ScalingEffect> List(ModelCluster cluster)
    {
        List<ScalingEffect> effects = [];
        for (var after = ""; after is not null;)
        {
            (var page, after) = cluster.Run(() => new ModelNode(cluster).Store.ListAsync(after, limit: 16));
            effects.AddRange(page);
        }

        return effects;
    }

    private static void Sweep(int first, int count) =>
        Assert.Equal(Enum.GetValues<ScaleStatus>(), Enumerable.Range(first, count).SelectMany(RunSeed).Distinct().Order());

    private static List<ScaleStatus> RunSeed(int seed)
    {
        var cluster = new ModelCluster(seed);
        var (random, admin) = (cluster.Random, new ModelNode(cluster));
        var (web, doomed) = (Create(cluster, "acme", "web"), Create(cluster, "acme", "doomed"));

        // By seed, none, some or all of the first nodes write old data.
        ModelNode[] nodes = [.. Enumerable.Range(0, 7).Select(_ => Start(recordsApart: random.Next(2) < seed / 2 % 3))];
        List<(ScalingEffect Effect, Task<EffectWrite?> Write)> attempts = [];
        cluster.FaultRate = 0.01 + (0.08 * random.NextDouble());
        for (var i = 0; i < 150; i++)
        {
            // Long IDs fill the ledger.
            var effect = new ScalingEffect($"r{i}-".PadRight(seed % 2 * 480, 'x'), i % 5 == 0 ? doomed : web, 1);
            var at = random.Next(Duration);
            for (var copies = random.Next(1, 4); copies > 0; copies--, at += random.Next(2) == 0 ? random.Next(8) : random.Next(Duration))
                cluster.After(at, () => Submit(random.Next(10) > 0 ? effect : effect with { GroupId = "web", Change = 2 }));
        }

        for (var i = 0; i < 20; i++)
            cluster.After(random.Next(Duration), () => Crash(random.Next(nodes.Length)));
        cluster.After(Duration / 3, () => _ = admin.Groups.DecideAsync(web, null, stamp => new GroupCommand.Pause(stamp)));
        cluster.After((Duration / 3) + 200, () => _ = admin.Groups.DecideAsync(web, null, stamp => new GroupCommand.Resume(stamp)));
        cluster.After(Duration / 2, () => _ = DeleteAsync(admin, doomed));
        Action? restore = null;
        cluster.After(random.Next(Duration), () => restore = cluster.Backup());
        cluster.Run();

        cluster.FaultRate = 0;
        List<(ScalingEffect, EffectWrite?)> answers =
            [.. attempts.Select(one => (one.Effect, one.Write.IsCompleted ? one.Write.Result : null))];
        Check(seed, cluster, answers);
        Assert.Empty(answers.Where(one => one.Item2?.Status == EffectWriteStatus.Written).Select(one => one.Item1).Except(List(cluster)));
        ResendAll();
        restore!();
        answers.Clear();
        ResendAll();
        return cluster.Statuses;

        ModelNode Start(bool recordsApart = false) => new(cluster)
        {
            RecordsApart = recordsApart,
            SkewMs = seed % 3 * random.Next(-1000, 1000),
        };

        void Crash(int index)
        {
            nodes[index].IsCrashed = true;
            nodes[index] = Start();
        }

        void Submit(ScalingEffect effect) => attempts.Add((effect, SubmitAsync(nodes[random.Next(nodes.Length)], effect, random.Next(12))));

        void ResendAll()
        {
            List<ScalingEffect> executed = [];
            var store = Start().Store;
            foreach (var effect in attempts.Select(one => one.Effect).Distinct())
            {
                var write = cluster.Run(() => store.WriteAsync(effect));
                var isOpen = write.Status is EffectWriteStatus.Failed or EffectWriteStatus.Unknown;
                Assert.True(!isOpen || string.Equals(effect.GroupId, doomed, StringComparison.Ordinal), $"seed {seed}: {write.Error}");
                answers.Add((effect, write));
                if (write.Status == EffectWriteStatus.Written)
                    executed.Add(effect);
            }

            Check(seed, cluster, answers);
            Assert.Equal(executed.OrderBy(effect => effect.RequestId, StringComparer.Ordinal), List(cluster));
            Assert.All(executed, effect => Assert.Equal(effect, cluster.Run(() => store.ReadAsync(effect.RequestId)).Effect));
        }
    }

    private static void Check(int seed, ModelCluster cluster, List<(ScalingEffect Effect, EffectWrite? Write)> answers)
    {
        var applied = cluster.Applied.ToLookup(one => one.Id, one => one.Change, StringComparer.Ordinal);
        foreach (var request in answers.GroupBy(one => one.Effect, one => one.Write))
        {
            var (changes, name) = (applied[request.Key.RequestId].ToList(), $"seed {seed}: {request.Key.RequestId.TrimEnd('x')}");
            var isApplied = changes.Contains(request.Key.Change);
            Assert.True(changes.Count <= 1, $"{name} was applied twice");
            Assert.False(isApplied && request.All(write => write?.Status == EffectWriteStatus.Failed), $"{name} failed, but was applied");
            foreach (var write in request.OfType<EffectWrite>())
            {
                var isTrue = write.Status switch
                {
                    EffectWriteStatus.Written => isApplied,
                    EffectWriteStatus.Refused => !isApplied,
                    EffectWriteStatus.Conflict => !isApplied && changes.Contains(write.Standing!.Change),
                    _ => true,
                };
                Assert.True(isTrue, $"{name} was answered {write.Status}; applied: {isApplied}");
            }
        }
    }

    private static async Task<EffectWrite?> SubmitAsync(ModelNode node, ScalingEffect effect, int path) => path switch
    {
        0 => (await node.Store.ScaleAsync(effect)).Write,
        1 => await ReleasedAsync(node, effect),
        2 => (await node.Store.ReadAsync(effect.RequestId)).Effect == effect ? EffectWrite.Written : await ReleasedAsync(node, effect),
        3 => await KeyedAsync(node, effect),
        _ => await node.Store.WriteAsync(effect),
    };

    private static async Task<EffectWrite> KeyedAsync(ModelNode node, ScalingEffect effect)
    {
        await node.MarkAsKeyAsync(effect.RequestId);
        return await node.Store.WriteAsync(effect);
    }

    /// <summary>
    /// Submits as release be13fe2 does through pbm, without first reading the effect. Returns null unless the request executed.
    /// </summary>
    private static async Task<EffectWrite?> ReleasedAsync(ModelNode node, ScalingEffect effect)
    {
        try
        {
            var group = await node.Groups.FindAsync(effect.GroupId);
            var target = new RequestTarget(effect, group!, node.GetUtcNow().ToUnixTimeMilliseconds());
            var key = RequestTargetStateMachine.KeyOf(effect.RequestId);
            var settled = (await node.ExecuteAsync(key, RequestTargetStateMachine.Settle(target), default)).Outcome;
            if (settled.Kind != OutcomeKind.Done)
                return null;
            target = RequestTarget.DecodeFormat1(effect.RequestId, settled.Reply.Span);
            if (target.Effect != effect)
                return null;
            var answer = await node.Groups.Store.Writes.DecideAsync(
                target.Group, effect.RequestId, stamp => new GroupCommand.Scale(stamp, effect.Change));
            var write = answer.Reply?.Outcome == GroupOutcome.Done ? await new RegisterEffectStore(node).WriteAsync(effect) : null;
            return write == EffectWrite.Written ? write : null;
        }
        catch (Exception e) when (e is QuorumUnavailableException or FormatException)
        {
            return null;
        }
    }

    internal static async Task DeleteAsync(ModelNode node, string group)
    {
        for (var tries = 0; tries < 10; tries++)
        {
            var answer = await node.Groups.DecideAsync(group, null, stamp => new GroupCommand.Delete(stamp, Force: true));
            if (answer.Reply is { IsGone: true } || (await ConvergeAsync(node, group)).Outcome == RecordOutcome.Gone)
                return;
        }
    }

    /// <summary>Does what the group's owner does at the end of a round that finds no servers.</summary>
    internal static async Task<RecordReply> ConvergeAsync(ModelNode node, string group)
    {
        var records = GroupRecords.On(node, node);
        var read = await records.ReadAsync(group);
        if (read.Goal is null)
            return read;

        var second = TimeSpan.FromSeconds(1);
        var converger = new Converger(new ConvergerLimits(new PlanLimits(1, 1, second), 1, second, second, second, 1));
        converger.Wake();
        converger.OnRecord(read);
        converger.OnFenced(CloudAnswer.Done);
        if (converger.OnGathered(new CloudListing([]), nowMs: 0) is not [ConvergerOutput.Settle settle])
            return read;
        return await records.SettleAsync(group, settle);
    }

    internal static string Create(
        ModelCluster cluster, string tenant, string name) => cluster.Run(() => new ModelNode(cluster).Groups.CreateAsync(
        tenant, key: null, new GroupConfiguration(name, 0, 0, 1000, DeletionOrder.OldestFirst, []), "{}"u8.ToArray(), [])).Group;
}
