using System.Text;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers.Replication;

/// <summary>An operation takes effect at most once, however late its forwarded copy reaches the preferred proposer.</summary>
public sealed class LateForwardTests
{
    private const int Overflow = RegisterState.MaxOperations + 6;
    private static readonly RegisterKey Key = new("register/account");
    private readonly DeskCluster _cluster = new();

    private string Value => Encoding.UTF8.GetString(_cluster.Read(Key).Content.Span);

    [Theory]
    [InlineData(0, 63)]
    [InlineData(0, 64)]
    [InlineData(0, 200)]
    [InlineData(1, 64)]
    [InlineData(Overflow, 64)]
    public async Task ALateIncrement_IsNotAppliedAgain(int before, int after)
    {
        Increment(Key, before);
        await HedgeAsync(RegisterCommand.Increment(1000));
        Increment(Key, after);
        _cluster.DeliverHeld();
        Assert.Equal($"{1000 + before + after}", Value);
    }

    [Fact]
    public async Task ARejectedSwap_DoesNotSucceedLater()
    {
        Increment(Key, 1);
        await HedgeAsync(RegisterCommand.CompareAndSwap("65"u8, "swapped"u8));
        Increment(Key, RegisterState.MaxOperations);
        _cluster.DeliverHeld();
        Assert.Equal("65", Value);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    public async Task ALatePut_DoesNotReviveACollectedRegister(int floor)
    {
        RaiseFloor(floor);
        await HedgeAsync(RegisterCommand.Put("first"u8));
        DeleteAndCollect(Key);
        _cluster.DeliverHeld();
        Assert.False(_cluster.Read(Key).Exists);
    }

    [Fact]
    public async Task ALateKeyedPut_DoesNotReviveACollectedRegister()
    {
        RaiseFloor(5);
        var put = RegisterCommand.Put("first"u8);
        var named = new IdempotentOperation(new OpId(7777, 7777), KeyedRequest.Of(put), Releases: null);
        var look = await _cluster.FinishAsync(_cluster.Start(Key, put, named));
        Assert.Equal(NameVerdict.LookAgain, look.Name);
        await HedgeAsync(put, named.WithoutKeyRecord(look));
        _cluster.Release(Key, named.Id);
        DeleteAndCollect(Key);
        _cluster.DeliverHeld();
        Assert.False(_cluster.Read(Key).Exists);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(500)]
    public async Task ASenderThatMissedTheRegister_StillGetsItsOperationDone(int floor)
    {
        _cluster.IsOriginDeaf = true;
        Increment(Key, Overflow);
        _cluster.IsOriginDeaf = false;
        RaiseFloor(floor);
        Assert.Equal(OutcomeKind.Done, (await _cluster.FinishAsync(_cluster.Start(Key, RegisterCommand.Increment(1000)))).Kind);
        Assert.Equal(($"{1000 + Overflow}", 0), (Value, _cluster.PreparesByOrigin));
    }

    [Fact]
    public async Task AHedgeThatIsRejected_LeavesTheOperationToTheForwardedCopy()
    {
        _cluster.IsOriginDeaf = true;
        Increment(Key, Overflow);
        (_cluster.IsOriginDeaf, _cluster.HoldsForwards) = (false, true);
        var operation = _cluster.Start(Key, RegisterCommand.Increment(1000));
        _cluster.RunFor(1500);
        _cluster.HoldsForwards = false;
        _cluster.DeliverHeld();

        Assert.Equal(OutcomeKind.Done, (await _cluster.FinishAsync(operation)).Kind);
        Assert.Equal($"{1000 + Overflow}", Value);
    }

    [Fact]
    public async Task A_replica_that_is_behind_does_not_wait_for_a_dead_proposer_until_the_deadline()
    {
        _cluster.IsOriginDeaf = true;
        Increment(Key, Overflow);
        _cluster.IsOriginDeaf = false;
        _cluster.IsPreferredSilent = true;
        _cluster.HoldsForwards = true;

        var operation = _cluster.Start(Key, RegisterCommand.Put("first"u8));
        _cluster.RunFor(1000);

        Assert.True(operation.IsAnswered);
        var answer = await operation.Task;
        Assert.Equal(OutcomeKind.Unknown, answer.Outcome.Kind);
        Assert.True(answer.HasCopyInDoubt);
        await _cluster.FinishAsync(_cluster.Start(Key, RegisterCommand.Put("retry"u8)));
        Assert.Equal("retry", Value);
    }

    [Fact]
    public async Task NewAndBusyRegisters_NeedOneForwardPerOperation()
    {
        RaiseFloor(100);
        for (var i = 0; i < 3; i++)
            await _cluster.FinishAsync(_cluster.Start(Key, RegisterCommand.Increment(1)));
        foreach (var operation in Enumerable.Range(0, 500).Select(_ => _cluster.Start(Key, RegisterCommand.Increment(1))).ToList())
            await _cluster.FinishAsync(operation);
        Assert.Equal(("503", 503, 0), (Value, _cluster.ForwardsSent, _cluster.PreparesByOrigin));
    }

    [Fact]
    public async Task InRandomSchedules_EveryAppendTakesEffectAsOftenAsItsOutcomeSays()
    {
        var done = 0;
        for (var seed = 0; seed < 30; seed++)
        {
            var (cluster, random) = (new DeskCluster(), new Random(seed));
            var operations = new List<Operation>();
            for (var step = 0; step < 12; step++)
            {
                (cluster.HoldsForwards, cluster.IsOriginDeaf) = (random.Next(2) == 0, random.Next(5) == 0);
                for (var burst = random.Next(4) == 0 ? 100 : 2; burst > 0; burst--)
                    operations.Add(cluster.Start(Key, RegisterCommand.Append(Encoding.UTF8.GetBytes($"{operations.Count},"))));
                cluster.RunFor(random.Next(2) == 0 ? random.Next(5) : random.Next(300));
                for (var others = random.Next(3) == 0 ? Overflow : 0; others > 0; others--)
                    cluster.Bystander(Key, RegisterCommand.Append(","u8));
                if (random.Next(3) == 0)
                    cluster.DeliverHeld();
            }

            cluster.IsOriginDeaf = false;
            var outcomes = await Task.WhenAll(operations.Select(cluster.FinishAsync));
            cluster.DeliverHeld();
            cluster.AssertAppendsMatch(Key, outcomes, seed);
            done += outcomes.Count(outcome => outcome.Kind == OutcomeKind.Done);
        }

        Assert.True(done > 3000, $"only {done} appends were done");
    }

    /// <summary>Has the sender complete an operation by itself while the forwarded copy is held back.</summary>
    private async Task HedgeAsync(byte[] body, IdempotentOperation? named = null)
    {
        _cluster.HoldsForwards = true;
        Assert.Equal(OutcomeKind.Done, (await _cluster.FinishAsync(_cluster.Start(Key, body, named))).Kind);
        Assert.Single(_cluster.Held);
    }

    private void Increment(RegisterKey key, int times)
    {
        for (var i = 0; i < times; i++)
            _cluster.Bystander(key, RegisterCommand.Increment(1));
        _cluster.RunFor(500);
    }

    private void DeleteAndCollect(RegisterKey key)
    {
        _cluster.Bystander(key, RegisterCommand.Delete());
        _cluster.Collect(key);
    }

    private void RaiseFloor(int version)
    {
        if (version == 0)
            return;
        var other = new RegisterKey("register/other");
        Increment(other, version - 1);
        DeleteAndCollect(other);
    }
}
