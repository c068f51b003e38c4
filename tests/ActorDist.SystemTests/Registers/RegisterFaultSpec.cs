using ActorDist.Harness.Processes;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Verification.Judgements;
using Xunit;

namespace ActorDist.SystemTests.Registers;

/// <summary>Injects faults into real nodes while clients use registers. The clients' history must be linearizable.</summary>
[FullTier]
public sealed class RegisterFaultSpec(RealCluster cluster) : SystemSpec(cluster)
{
    private const int Clients = 8;
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(1);

    /// <summary>Long enough for other nodes to propose instead of the paused one, but too short for it to be downed.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private static int Workloads;

    [Fact]
    public async Task Should_stay_linearizable_when_any_minority_is_killed()
    {
        var victims = Cluster.Nodes.Take(2).ToArray();
        var accounts = new Accounts(Cluster.Nodes);
        await accounts.OpenAsync(Cancellation);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var moving = accounts.MoveAsync(stop.Token);
        await JudgeAsync(Cluster.Nodes, async answeredSince =>
        {
            foreach (var victim in victims)
            {
                await victim.KillAsync(Cancellation);
                await answeredSince();
                var moved = accounts.Moved;
                await Eventually.HoldsAsync(() => accounts.Moved >= moved + Clients, () => "money moves on");
            }
        });
        await stop.CancelAsync();
        await moving;
        await accounts.AreWholeAsync(Cluster.Others(victims), Cancellation);
    }

    [Fact]
    public async Task Should_hold_what_was_acknowledged_when_all_are_killed_and_started_again()
    {
        var counters = new[] { new CountedObject("pncounter"), new CountedObject("op-counter") };
        var deleted = new DeletedObject("op-set");
        await deleted.MakeAsync(Cluster.Nodes[0], Cluster.Nodes[1], Cancellation);
        var named = new NamedChange(Cluster.Nodes);
        await named.MakeAsync(Cancellation);
        await JudgeAsync(Cluster.Nodes, async answeredSince =>
        {
            var counting = Task.WhenAll(counters.Select(counter => counter.CountUntilKilledAsync(Cluster.Nodes, Cancellation)));
            await Eventually.HoldsAsync(
                () => counters.All(counter => counter.Acknowledged >= Clients), () => "replicated counts are acknowledged");
            await Cluster.Control.KillAllAsync();
            await counting;
            await Cluster.RestoreAsync(Cancellation);
            await answeredSince();
        });
        foreach (var counter in counters)
            await counter.IsWholeAsync(Cluster.Nodes, Cancellation);
        await deleted.IsGoneAsync(Cluster.Nodes, Cancellation);
        await named.HappenedOnceAsync(Cancellation);
    }

    [Fact]
    public async Task Should_lose_nothing_when_a_wiped_disk_is_replaced()
    {
        var wiped = Cluster.Nodes[^1];
        var counter = new CountedObject("op-counter");
        await JudgeAsync(Cluster.Nodes, async answeredSince =>
        {
            var counting = counter.CountUntilKilledAsync([wiped], Cancellation);
            await Eventually.HoldsAsync(() => counter.Acknowledged >= Clients, () => "operations are acknowledged");
            await wiped.KillAsync(Cancellation);
            await counting;
            wiped.WipeDisk();
            await Cluster.RestoreAsync(Cancellation);
            await answeredSince();
            Assert.False(await Cluster.IsReplicaAsync(wiped, Cancellation), "a wiped disk is nobody's replica");
            await Cluster.TakeInAsync(wiped, Cancellation);
            await answeredSince();
        });
        // The new disk also receives the CRDT operations that only the other nodes have kept.
        await counter.IsWholeAsync(Cluster.Nodes, Cancellation);
    }

    [Fact]
    public async Task Should_stay_linearizable_when_proposers_are_paused_in_the_middle_of_their_work()
    {
        await JudgeAsync(Cluster.Nodes, async answeredSince =>
        {
            foreach (var node in Cluster.Nodes)
            {
                await node.PauseAsync(Cancellation);
                await Task.Delay(Pause, Cancellation);
                await node.ResumeAsync(Cancellation);
                await answeredSince();
            }
        });
    }

    /// <summary>Injects a fault while clients run, and checks their history.</summary>
    /// <param name="doors">The nodes that the clients use.</param>
    /// <param name="breakAsync">Injects the fault. Its argument waits until more operations have been answered.</param>
    private async Task JudgeAsync(IReadOnlyList<NodeProcess> doors, Func<Func<Task>, Task> breakAsync)
    {
        var number = Interlocked.Increment(ref Workloads);
        var workload = new RegisterWorkload(
            [.. doors.Select(node => node.Spec.Http)], Clients, $"fault-{number}", seed: number);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var work = workload.RunAsync(stop.Token);
        try
        {
            await AnsweredAsync(workload, Clients * 10);
            await breakAsync(() => AnsweredAsync(workload, Clients * 10));
            await Task.Delay(Calm, Cancellation);
        }
        finally
        {
            await stop.CancelAsync();
            await work;
        }

        var result = workload.Judge();
        TestContext.Current.TestOutputHelper?.WriteLine(result.Sentence);
        foreach (var operation in result.Witness is { } witness ? workload.Tell(witness.Key) : [])
            TestContext.Current.TestOutputHelper?.WriteLine(operation);
        Assert.True(result.Verdict == Verdict.Held, result.Sentence);
    }

    private Task AnsweredAsync(RegisterWorkload workload, long more)
    {
        var before = workload.Done;
        return Eventually.HoldsAsync(
            () => workload.Done >= before + more, () => $"{more} more operations are answered");
    }
}
