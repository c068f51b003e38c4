using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Transactions;
using ActorDist.Cluster.Transactions.Refs;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;
using ActorDist.Core.Transactions;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>How retries are answered, and how long their records stay on disk.</summary>
public sealed class IdempotencySpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_keyed_transaction_matches_its_retry_through_either_pbm_or_http()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var transactions = nodes["n1"].Transactions;
        var byPbm = Named("first", "put a x; incr b 1");
        var byHttp = byPbm with { Success = [.. byPbm.Success.Select(step => step with { Delta = 1 })] };

        await transactions.ExecuteAsync(byPbm);
        await transactions.ExecuteAsync(byHttp with { Name = "second" });

        Assert.True((await transactions.ExecuteAsync(byHttp)).IsRepeated);
        Assert.True((await transactions.ExecuteAsync(byPbm with { Name = "second" })).IsRepeated);
        Assert.Equal(TransactionRefusal.NameReused, (await transactions.ExecuteAsync(Named("first", "put a x; incr b 0"))).Refusal);
    }

    [Fact]
    public async Task A_rejected_transaction_stays_rejected_under_its_idempotency_key()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var (node, request) = (nodes["n1"], Named("pay", "put log paid; incr balance 5"));
        await node.Registers.PutAsync("balance", "text"u8.ToArray());
        var first = await node.Transactions.ExecuteAsync(request);
        await node.Registers.PutAsync("balance", "1"u8.ToArray());

        var again = await node.Transactions.ExecuteAsync(request);

        Assert.Equal((OutcomeKind.Failed, TransactionRefusal.Step, first.Error), (again.Outcome, again.Refusal, again.Error));
        Assert.False((await node.Registers.GetAsync("log")).IsOk);
        Assert.Null(await node.Transactions.FindAsync("pay"));
    }

    [Fact]
    public async Task A_slower_attempt_gets_the_answer_that_a_concurrent_attempt_recorded_first()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var effects = nodes["n1"].Part<NamedEffects>();

        var slower = await effects.ChooseAsync("policy", "delete-1", request: default, async () =>
        {
            await effects.ChooseAsync("policy", "delete-1", request: default, () => Task.FromResult<byte[]>([7]));
            return [];
        });

        Assert.Equal([7], slower.Answer.ToArray());
    }

    [Fact]
    public async Task Claims_with_and_without_a_canonical_form_recognise_each_other()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var (effects, sent, canonical) = (nodes["n1"].Part<NamedEffects>(), "sent"u8.ToArray(), "canonical"u8.ToArray());
        await effects.ClaimAsync("cart", "old", sent);
        await effects.ClaimAsync("cart", "new", sent, canonical);

        Assert.Equal(ClaimStanding.Begun, (await effects.ClaimAsync("cart", "old", sent, canonical)).Standing);
        Assert.Equal(ClaimStanding.Begun, (await effects.ClaimAsync("cart", "new", sent)).Standing);
        Assert.Equal(ClaimStanding.Reused, (await effects.ClaimAsync("cart", "old", canonical, canonical)).Standing);
    }

    [Fact]
    public async Task A_short_lived_key_is_honoured_then_rejected_and_never_applied_again()
    {
        const string Key = "actordist-auto.0.first";

        // Ticks are frequent, but only the test ends epochs.
        var settings = RegisterNodes.Settings with { Idempotency = new IdempotencySettings(TimeSpan.FromMinutes(2), MaxKeyRecords: 1) };
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel, settings);
        var (node, book, effects) = (nodes["n1"], nodes["n1"].Part<IdempotencyStore>(), nodes["n1"].Part<NamedEffects>());
        await node.Transactions.ExecuteAsync(Named("fills-the-limit", "incr other 1"));
        await effects.EndAsync(await effects.ClaimAsync("cart", Key, default), default);
        Assert.Equal((OutcomeKind.Done, OutcomeKind.Done, ClaimStanding.Answered), await SendAsync());
        for (var i = 0; i < 50; i++)
            await node.Registers.IncrementAsync("sold", idempotencyKey: $"actordist-auto.0.{i}");

        for (var epoch = 0; epoch < GeneratedKey.Epochs; epoch++)
            await book.ShortLivedKeys.AdvanceAsync(epoch, count: 1);
        Assert.Equal((OutcomeKind.Done, OutcomeKind.Done, ClaimStanding.Answered), await SendAsync());
        await book.ShortLivedKeys.AdvanceAsync(GeneratedKey.Epochs, count: 1);
        await Eventually.HoldsAsync(async () => await node.Transactions.FindAsync(Key) is null);

        Assert.Equal((OutcomeKind.Failed, OutcomeKind.Failed, ClaimStanding.Refused), await SendAsync());
        Assert.Equal("52"u8.ToArray(), (await node.Registers.GetAsync("sold")).Value.ToArray());
        Assert.NotNull(await node.Transactions.FindAsync("fills-the-limit"));

        async Task<(OutcomeKind, OutcomeKind, ClaimStanding)> SendAsync() => (
            (await node.Registers.IncrementAsync("sold", idempotencyKey: Key)).Outcome,
            (await node.Transactions.ExecuteAsync(Named(Key, "incr sold 1"))).Outcome,
            (await effects.ClaimAsync("cart", Key, default)).Standing);
    }

    [Fact]
    [FullTier]
    public async Task A_retry_without_a_majority_is_unknown()
    {
        var settings = RegisterNodes.Settings with { OperationTimeout = TimeSpan.FromSeconds(1) };
        await using var nodes = await RegisterNodes.StartAsync(2, Cancel, settings);
        var node = nodes["n1"];
        await nodes.StopAsync("n2");
        await node.Registers.IncrementAsync("suspects-n2");

        var increment = node.Registers.IncrementAsync("sold", idempotencyKey: "k");
        var transaction = node.Transactions.ExecuteAsync(Named("pay", "incr a 1"));
        var body = Assert.ThrowsAsync<TransactException>(() => node.Transactions.TransactAsync(
            _ => Task.CompletedTask, new TransactOptions { Name = "body", Timeout = TimeSpan.FromMilliseconds(1) }, Cancel));
        var tooLarge = node.Registers.PutAsync("big", new byte[RegisterState.MaxContentBytes + 1], idempotencyKey: "k");
        var generated = node.Registers.IncrementAsync("seen", idempotencyKey: "actordist-auto..1");

        Assert.Equal(OutcomeKind.Unknown, (await node.Part<NamedEffects>().ClaimAsync("cart", "k", default)).RefusedAs);
        Assert.Equal(OutcomeKind.Failed, (await generated).Outcome);
        Assert.Equal(
            [OutcomeKind.Unknown, OutcomeKind.Unknown, OutcomeKind.Unknown, OutcomeKind.Failed],
            [(await increment).Outcome, (await transaction).Outcome, (await body).Outcome, (await tooLarge).Outcome]);
    }

    [Fact]
    [FullTier]
    public async Task Keys_expire_while_the_first_replica_is_down()
    {
        var settings = RegisterNodes.Settings with { Idempotency = new IdempotencySettings(TimeSpan.FromSeconds(2), MaxKeyRecords: 1) };
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, settings);
        await nodes.StopAsync(FirstReplica(nodes));
        var transactions = nodes.Running.First().Transactions;
        Assert.Equal(OutcomeKind.Done, (await transactions.ExecuteAsync(Named("old", "incr a 1"))).Outcome);

        await Eventually.HoldsAsync(async () => await transactions.FindAsync("old") is null);
        await Eventually.HoldsAsync(async () => (await transactions.ExecuteAsync(Named("new", "incr a 1"))).Outcome == OutcomeKind.Done);
    }

    [Fact]
    public async Task Short_lived_records_expire_by_themselves_and_permanent_ones_stay()
    {
        const string Key = "actordist-auto.0.only";
        var settings = RegisterNodes.Settings with { Idempotency = IdempotencySettings.Usual with { Epoch = TimeSpan.FromMilliseconds(50) } };
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel, settings);
        var permanent = new OpId(1, 1);
        await nodes["n1"].Consensus.ExecuteAsync(
            KeyRecordStateMachine.KeyOf(permanent), KeyRecordStateMachine.Write(new KeyRecord(0, 0, default, long.MaxValue)), default);
        Assert.Equal(OutcomeKind.Done, (await nodes["n1"].Transactions.ExecuteAsync(Named(Key, "incr a 1"))).Outcome);

        await Eventually.HoldsAsync(async () => await nodes["n1"].Transactions.FindAsync(Key) is null);
        await Eventually.HoldsAsync(() => nodes["n1"].Part<IdempotencyStore>().ShortLivedKeys.Count == 0);
        Assert.NotNull((await nodes["n1"].Part<IdempotencyStore>().FindAsync(permanent)).KeyRecord);
    }

    [Fact]
    [FullTier]
    public async Task Records_without_live_data_leave_every_disk()
    {
        var settings = RegisterNodes.Settings with { CollectAfter = TimeSpan.FromMilliseconds(200) };
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, settings);
        var first = FirstReplica(nodes);
        await nodes.StopAsync(first);
        var node = nodes.Running.First();
        await node.Registers.PutAsync("live", "1"u8.ToArray());
        await node.Registers.PutAsync("deleted", "1"u8.ToArray());
        await node.Registers.DeleteAsync("deleted");
        await node.Registers.DeleteAsync("missing");
        await AbandonAsync("register/locked", StepKind.Lock);
        await AbandonAsync("register/marked", StepKind.Lock, StepKind.Commit);
        await nodes.StartAsync(first, Cancel);

        await Eventually.HoldsAsync(() => Stored() is "register/live", Stored);

        string Stored() => string.Join(
            ' ', nodes.Running.SelectMany(each => each.Part<AcceptorStore>().ListKeys("register/", after: null, 100)).Distinct());

        async Task AbandonAsync(string key, params StepKind[] steps)
        {
            var transaction = TransactionLocks.Create([new Participant(key, default, IsWritten: false)]);
            foreach (var step in steps)
            {
                var votes = await node.Part<TransactionLocks>().SendStepAsync(step, transaction);
                Assert.Equal(step == StepKind.Lock ? VoteKind.Voted : VoteKind.Settled, Assert.Single(votes)?.Kind);
            }
        }
    }

    private static TransactionRequest Named(string name, string steps) => new([], TransactionText.Steps(steps), []) { Name = name };

    private static string FirstReplica(RegisterNodes nodes) =>
        nodes.Running.Single(node => node.Replicas.View.Configuration.IndexOf(node.Part<EngineOptions>().Self) == 0).Name;
}
