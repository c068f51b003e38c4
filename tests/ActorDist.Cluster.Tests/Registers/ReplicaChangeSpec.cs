using System.Text;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.StateMachines.Registers;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

public sealed class ReplicaChangeSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [FullTier]
    public async Task A_wiped_node_returns_as_a_non_replica_and_can_replace_its_old_disk()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        for (var i = 0; i < 600; i++)
            Assert.True((await nodes["n1"].Registers.PutAsync($"k{i}", Bytes($"v{i}"))).IsOk);
        await nodes.StopAsync("n3");
        nodes.WipeDisk("n3");
        await nodes.StartAsync("n3", Cancel);
        await Eventually.HoldsAsync(() => nodes["n3"].Replicas.View.WaitingFor is null);
        Assert.Equal("v7", Text(await nodes["n3"].Registers.GetAsync("k7")));
        await WaitAsync(async () => (await nodes["n2"].Replicas.SurveyAsync()).Any(report => report is { Node: "n3", IsMember: false }));

        var view = await nodes["n2"].Replicas.ChangeAsync(new ReplicaChange(["n3"], ["n3"]), progress: null, Cancel);
        Assert.Equal(3, view.Configuration.Epoch);
        Assert.Equal("n1 n2 n3", Names(view));

        // Without n1, every majority needs the new disk, and all earlier writes must still be readable.
        await nodes.StopAsync("n1");
        for (var i = 0; i < 600; i += 50)
            Assert.Equal($"v{i}", Text(await nodes["n2"].Registers.GetAsync($"k{i}")));
    }

    [Fact]
    public async Task Replicas_grow_and_shrink_while_clients_keep_writing()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        await nodes.StartAsync("n4", Cancel);
        await nodes.StartAsync("n5", Cancel);
        Assert.True((await nodes["n1"].Registers.PutAsync("count", Bytes("0"))).IsOk);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var writers = Enumerable.Range(1, 5).Select(i => IncrementAsync(nodes[$"n{i}"].Registers, stop.Token)).ToArray();
        await Eventually.HoldsAsync(
            () => nodes["n4"].Replicas.View.WaitingFor is null && nodes["n1"].Knows("n4") && nodes["n1"].Knows("n5"));
        var before = await CountAsync();
        List<ReconfigurationPhase> phases = [];
        var grown = await nodes["n1"].Replicas.ChangeAsync(new ReplicaChange(["n4", "n5"], []), new Progress(phases), Cancel);
        Assert.Equal(5, grown.Configuration.Members.Length);
        Assert.Equal(ReconfigurationPhase.Done, phases[^1]);
        var shrunk = await nodes["n4"].Replicas.ChangeAsync(new ReplicaChange([], ["n1", "n2"]), progress: null, Cancel);
        Assert.Equal("n3 n4 n5", Names(shrunk));
        await stop.CancelAsync();
        var written = await Task.WhenAll(writers);
        var (sure, unknown) = (written.Sum(one => one.Sure), written.Sum(one => one.Unknown));
        var total = await CountAsync();
        Assert.InRange(total, sure, sure + unknown);
        Assert.All(written, one => Assert.True(one.Sure > 0, "a client wrote nothing"));
        Assert.True(total > before, "nothing was written while the replicas changed");

        async Task<long> CountAsync() =>
            long.Parse(Text(await nodes["n1"].Registers.GetAsync("count")), System.Globalization.CultureInfo.InvariantCulture);
    }

    [Fact]
    public async Task An_invalid_change_is_rejected_with_a_reason()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        await AssertRefusedAsync(new ReplicaChange([], []), "names no node");
        await AssertRefusedAsync(new ReplicaChange([], ["n9"]), "'n9' is not a replica");
        await AssertRefusedAsync(new ReplicaChange(["n9"], []), "'n9' is not up");
        await AssertRefusedAsync(new ReplicaChange(["n2"], []), "'n2' is already a replica");
        await AssertRefusedAsync(new ReplicaChange([], ["n1", "n2", "n3"]), "would leave 0");
        Assert.Equal(1, nodes["n1"].Replicas.View.Configuration.Epoch);

        async Task AssertRefusedAsync(ReplicaChange change, string reason)
        {
            var refused = await Assert.ThrowsAsync<ReplicaChangeException>(
                () => nodes["n1"].Replicas.ChangeAsync(change, progress: null, Cancel));
            Assert.Contains(reason, refused.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    [FullTier]
    public async Task A_change_without_a_live_majority_is_rejected_before_it_begins()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        await nodes.StopAsync("n3");
        nodes.WipeDisk("n3");
        await nodes.StartAsync("n3", Cancel);

        await AssertRejectedAsync(["n2"], "new replica set (n1, n3) has no live majority: no answer from the disk of n3");
        Assert.True((await nodes["n1"].Registers.PutAsync("k", Bytes("v"))).IsOk);

        await nodes.StopAsync("n2");
        await AssertRejectedAsync(["n2", "n3"], "actordist recover");

        async Task AssertRejectedAsync(string[] removed, string reason)
        {
            var change = nodes["n1"].Replicas.ChangeAsync(new ReplicaChange([], removed), progress: null, Cancel);
            await Eventually.HoldsAsync(() => change.IsCompleted || nodes["n1"].Replicas.View.Configuration.IsJoint);
            Assert.Equal(1, nodes["n1"].Replicas.View.Configuration.Epoch);
            Assert.Contains(reason, (await Assert.ThrowsAsync<ReplicaChangeException>(() => change)).Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    [FullTier]
    public async Task A_change_that_needs_a_silent_replica_is_rejected_and_its_advice_works()
    {
        await using var nodes = await RegisterNodes.StartAsync(4, Cancel);
        await nodes.StopAsync("n4");

        var change = nodes["n1"].Replicas.ChangeAsync(new ReplicaChange([], ["n3"]) { Force = true }, progress: null, Cancel);

        await Eventually.HoldsAsync(() => change.IsCompleted || nodes["n1"].Replicas.View.Configuration.IsJoint);
        Assert.Equal(1, nodes["n1"].Replicas.View.Configuration.Epoch);
        var rejection = await Assert.ThrowsAsync<ReplicaChangeException>(() => change);
        Assert.StartsWith("No answer from the disk of n4.", rejection.Message, StringComparison.Ordinal);
        var view = await nodes["n1"].Replicas.ChangeAsync(new ReplicaChange([], ["n3", "n4"]), progress: null, Cancel);
        Assert.Equal("n1 n2", Names(view));
    }

    [Fact]
    [FullTier]
    public async Task A_change_whose_new_node_has_died_can_be_cancelled()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        await AssertRefusedAsync(ReplicaChange.Cancel, "No change is under way");
        await nodes.StartAsync("n4", Cancel);
        await Eventually.HoldsAsync(() => nodes["n1"].Knows("n4"));
        Assert.True((await nodes["n1"].Registers.PutAsync("kept", Bytes("a"))).IsOk);

        // Start the change in the engine, as if n4 had died just after it answered the check.
        var added = new Member(nodes["n4"].Part<EngineOptions>().Self, "n4");
        Member[] target = [.. nodes["n1"].Replicas.View.Configuration.Members.Where(member => member.Name is not "n3"), added];
        nodes["n4"].Crash();
        await nodes["n1"].Part<ReplicaEngine>().CallAsync((engine, now) =>
        {
            engine.Replica!.Reconfigure(now, target, EngineOptions.NewSession(), engine.Outbox);
            return true;
        });
        await Eventually.HoldsAsync(() => nodes["n2"].Replicas.View.Configuration.IsJoint);
        await Eventually.HoldsAsync(
            () => nodes["n1"].Replicas.View.Reconfiguration.WaitsFor is "n4 (unreachable); if lost for good, run 'replicas cancel'");
        await AssertRefusedAsync(new ReplicaChange([], ["n2"]), "run replicas cancel");

        var view = await nodes["n2"].Replicas.ChangeAsync(ReplicaChange.Cancel, progress: null, Cancel);
        Assert.Equal((3, "n1 n2 n3"), (view.Configuration.Epoch, Names(view)));
        Assert.Equal("a", Text(await nodes["n3"].Registers.GetAsync("kept")));

        async Task AssertRefusedAsync(ReplicaChange refused, string reason) => Assert.Contains(
            reason,
            (await Assert.ThrowsAsync<ReplicaChangeException>(() => nodes["n1"].Replicas.ChangeAsync(refused, progress: null, Cancel))).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    [FullTier]
    public async Task A_change_completes_although_the_node_that_started_it_stops()
    {
        var store = new HeldStore();
        await using var nodes = await RegisterNodes.StartAsync(
            2, RegisterNodes.Settings with { ResumeChangeAfter = TimeSpan.FromSeconds(1) }, more => more.AddSingleton<IReplicatedStore>(store), Cancel);
        await nodes.StartAsync("n3", Cancel);
        await nodes.StartAsync("n4", Cancel);
        await Eventually.HoldsAsync(() => nodes["n4"].Knows("n3") && nodes["n4"].Replicas.View.WaitingFor is null);

        // The change cannot finish before n3's store has handed over, and n4 stops before that.
        using var watching = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var change = nodes["n4"].Replicas.ChangeAsync(new ReplicaChange(["n3"], []), progress: null, watching.Token);
        await Eventually.HoldsAsync(() => nodes["n2"].Replicas.View.Configuration.IsJoint);
        await watching.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => change);
        await nodes.StopAsync("n4");
        Assert.True(nodes["n2"].Replicas.View.Configuration.IsJoint);
        store.IsHeld = false;
        await Eventually.HoldsAsync(() => nodes["n1"].Replicas.View is { Configuration.IsJoint: false } view && Names(view) is "n1 n2 n3");
    }

    [Fact]
    [FullTier]
    public async Task A_replica_that_stops_while_it_hands_over_the_only_copies_is_removed_only_by_force()
    {
        var store = new HeldStore { Copies = 1 };
        await using var nodes = await RegisterNodes.StartAsync(
            3, RegisterNodes.Settings, more => more.AddSingleton<IReplicatedStore>(store), Cancel);
        await nodes.StartAsync("n4", Cancel);
        var replicas = nodes["n4"].Replicas;
        await Eventually.HoldsAsync(() => nodes["n4"].Knows("n3") && replicas.View.WaitingFor is null);
        var replacement = new ReplicaChange(["n4"], ["n3"]);
        var change = replicas.ChangeAsync(replacement, progress: null, Cancel);
        await Eventually.HoldsAsync(() => Waits("is held"));

        await nodes.StopAsync("n3");
        await Eventually.HoldsAsync(() => Waits("--force"));
        store.IsHeld = false;

        Assert.True(replicas.View.Configuration.IsJoint);
        Assert.Equal("n1 n2 n4", Names(await replicas.ChangeAsync(replacement with { Force = true }, progress: null, Cancel)));
        await change;

        bool Waits(string reason) => replicas.View.Reconfiguration.WaitsFor?.Contains(reason, StringComparison.Ordinal) == true;
    }

    [Fact]
    [FullTier]
    public async Task Deleted_registers_are_collected_and_stay_deleted()
    {
        var settings = RegisterNodes.Settings with
        {
            OperationTimeout = TimeSpan.FromMilliseconds(500),
            CollectAfter = TimeSpan.FromSeconds(1),
        };
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, settings);
        Assert.True((await nodes["n1"].Registers.PutAsync("gone", Bytes("x"))).IsOk);
        var deleted = await nodes["n2"].Registers.DeleteAsync("gone");
        Assert.True(deleted.IsOk);
        var key = new RegisterKey(RegisterStateMachine.KindName, "gone");
        await WaitAsync(async () => (await nodes["n3"].Replicas.InspectAsync(key)) is { Count: 3 } all
            && all.All(one => one.Accepted is "none"));
        Assert.Equal(RegisterStatus.NotFound, (await nodes["n3"].Registers.GetAsync("gone")).Status);
        Assert.True((await nodes["n3"].Registers.PutAsync("gone", Bytes("y"))).Version > deleted.Version);
    }

    private static async Task WaitAsync(Func<Task<bool>> condition)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        patience.CancelAfter(TimeSpan.FromSeconds(20));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!await condition())
            await timer.WaitForNextTickAsync(patience.Token);
    }

    private static async Task<(int Sure, int Unknown)> IncrementAsync(IRegisters registers, CancellationToken stop)
    {
        var (sure, unknown) = (0, 0);
        while (!stop.IsCancellationRequested)
        {
            var result = await registers.IncrementAsync("count");
            sure += result.IsOk ? 1 : 0;
            unknown += result.Outcome == OutcomeKind.Unknown ? 1 : 0;
        }

        return (sure, unknown);
    }

    private static string Names(ReplicasView view) =>
        string.Join(' ', view.Configuration.New.Select(member => member.Name).Order(StringComparer.Ordinal));

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    private static string Text(RegisterResult result)
    {
        Assert.True(result.IsOk, $"{result.Outcome} {result.Status} {result.Error}");
        return Encoding.UTF8.GetString(result.Value.Span);
    }

    private sealed class Progress(List<ReconfigurationPhase> phases) : IProgress<ReconfigurationStatus>
    {
        public void Report(ReconfigurationStatus value) => phases.Add(value.Phase);
    }

    /// <summary>A store whose hand-over does not finish until the test releases it.</summary>
    private sealed class HeldStore : IReplicatedStore
    {
        public bool IsHeld { get; set; } = true;

        public int Copies { get; init; } = 2;

        public string Name => "held store";

        public int FewestCopies(int replicas) => Copies;

        public Task<StoreReport> HandOverAsync(Configuration joint, long round) => Task.FromResult(new StoreReport(joint.Epoch, round, IsHeld ? "is held" : null));
    }
}
