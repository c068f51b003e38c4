using System.Net;
using System.Text;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

public sealed class RegistersSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Every_node_reads_the_value_that_any_node_wrote(bool overStreams)
    {
        var settings = RegisterNodes.Settings with { StreamEndPoint = overStreams ? new IPEndPoint(IPAddress.Loopback, 0) : null };
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, settings);
        foreach (var writer in nodes.Running)
        {
            var put = await writer.Registers.PutAsync("color", Bytes($"by {writer.Name}"));
            Assert.True(put.IsOk, put.Error);
            foreach (var reader in nodes.Running)
            {
                var got = await reader.Registers.GetAsync("color");
                Assert.Equal($"by {writer.Name}", Text(got));
                Assert.Equal(put.Version, got.Version);
            }
        }
    }

    [Fact]
    public async Task Conditional_writes_are_checked_against_the_latest_state_on_any_node()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        var (one, two) = (nodes["n1"].Registers, nodes["n2"].Registers);
        Assert.Equal(RegisterStatus.NotFound, (await one.GetAsync("x")).Status);
        Assert.True((await one.PutAsync("x", Bytes("1"), ifVersion: 0)).IsOk);
        Assert.Equal(RegisterStatus.VersionMismatch, (await two.PutAsync("x", Bytes("2"), ifVersion: 0)).Status);
        Assert.Equal(RegisterStatus.ValueMismatch, (await two.CompareAndSwapAsync("x", Bytes("3"), Bytes("4"))).Status);
        Assert.True((await two.CompareAndSwapAsync("x", Bytes("1"), Bytes("10"))).IsOk);
        Assert.Equal(12, (await one.IncrementAsync("x", 2)).Number);
        Assert.Equal(3, (await one.AppendAsync("x", Bytes("0"))).Number);
        var deleted = await two.DeleteAsync("x");
        Assert.True(deleted.IsOk);
        var again = await one.PutAsync("x", Bytes("new"));
        Assert.True(again.Version > deleted.Version);
    }

    [Fact]
    public async Task The_same_idempotency_key_at_two_nodes_applies_once()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        var first = await nodes["n1"].Registers.IncrementAsync("hits", 5, "order-1");
        var second = await nodes["n2"].Registers.IncrementAsync("hits", 5, "order-1");
        Assert.Equal((5, 5), (first.Number, second.Number));
        Assert.Equal("5", Text(await nodes["n3"].Registers.GetAsync("hits")));
    }

    [Fact]
    public async Task Increments_from_all_nodes_at_once_add_up()
    {
        // A stall of this machine must not start a second proposer. StalledProposerTests covers that case, in which a write may be unknown.
        var patient = RegisterNodes.Settings with { HedgeAfter = TimeSpan.FromSeconds(20), OperationTimeout = TimeSpan.FromSeconds(30) };
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, patient);
        var increments = Enumerable.Range(0, 300).Select(i => nodes[$"n{i % 3 + 1}"].Registers.IncrementAsync("hot")).ToArray();
        var results = await Task.WhenAll(increments);
        Assert.All(results, result => Assert.True(result.IsOk, result.Error));
        Assert.Equal("300", Text(await nodes["n1"].Registers.GetAsync("hot")));
        Assert.Equal(Enumerable.Range(1, 300).Select(i => (long)i), results.Select(result => result.Number).Order());
    }

    [Fact]
    public async Task Registers_survive_the_loss_of_a_minority_and_stop_without_a_majority()
    {
        var settings = RegisterNodes.Settings with { OperationTimeout = TimeSpan.FromSeconds(1) };
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel, settings);
        await Task.WhenAll(Enumerable.Range(0, 30).Select(i => nodes["n1"].Registers.PutAsync($"k{i}", Bytes("before"))));
        await nodes.StopAsync("n3");
        foreach (var i in Enumerable.Range(0, 30))
        {
            var put = await nodes["n1"].Registers.PutAsync($"k{i}", Bytes("after"));
            Assert.True(put.IsOk, put.Error);
            Assert.Equal("after", Text(await nodes["n2"].Registers.GetAsync($"k{i}")));
        }

        // If n2 is the proposer, n1 learns the chosen value a moment later.
        await Eventually.HoldsAsync(async () => Text(await nodes["n1"].Registers.GetAsync("k0", ReadMode.Stale)) is "after", "n1 knows what was chosen");
        await nodes.StopAsync("n2");
        var alone = await nodes["n1"].Registers.PutAsync("k0", Bytes("alone"));
        Assert.NotEqual(OutcomeKind.Done, alone.Outcome);
        Assert.Equal(OutcomeKind.Failed, (await nodes["n1"].Registers.GetAsync("k0")).Outcome);
        var stale = await nodes["n1"].Registers.GetAsync("k0", ReadMode.Stale);
        Assert.Equal("after", Text(stale));
        Assert.NotNull(stale.LastQuorumContact);
    }

    [Fact]
    [FullTier]
    public async Task Operations_forwarded_to_a_dead_node_complete_even_if_the_registers_operation_history_is_full()
    {
        const int Names = 12;
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        // On a busy machine, part of this burst times out. The keys make its retries safe.
        await Task.WhenAll(Enumerable.Range(0, Names * (RegisterState.MaxOperations + 2)).Select(i => Eventually.HoldsAsync(
            async () => (await nodes["n1"].Registers.IncrementAsync($"k{i % Names}", idempotencyKey: $"order-{i}")).IsOk,
            $"order-{i} is applied")));
        // A read makes n1 learn the chosen value, even if n3 stops before it announces that value.
        Assert.All(
            await Task.WhenAll(Enumerable.Range(0, Names).Select(i => nodes["n1"].Registers.GetAsync($"k{i}"))),
            result => Assert.Equal($"{RegisterState.MaxOperations + 2}", Text(result)));
        await nodes.StopAsync("n3");
        var after = await Task.WhenAll(Enumerable.Range(0, Names).Select(i => nodes["n1"].Registers.IncrementAsync($"k{i}")));
        Assert.All(after, result => Assert.True(result.IsOk, result.Error));
        Assert.All(after, result => Assert.Equal(RegisterState.MaxOperations + 3, result.Number));
    }

    [Fact]
    public async Task Acknowledged_writes_survive_a_restart_of_all_nodes()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        for (var i = 0; i < 50; i++)
            Assert.True((await nodes["n1"].Registers.PutAsync($"k{i}", Bytes($"v{i}"))).IsOk);
        foreach (var name in new[] { "n1", "n2", "n3" })
            await nodes.StopAsync(name);
        foreach (var name in new[] { "n2", "n3", "n1" })
            await nodes.StartAsync(name, Cancel);
        await Eventually.HoldsAsync(() => nodes.Running.All(node => node.Replicas.View.WaitingFor is null));
        for (var i = 0; i < 50; i++)
        {
            var got = await nodes[$"n{i % 3 + 1}"].Registers.GetAsync($"k{i}");
            Assert.Equal($"v{i}", Text(got));
        }
    }

    [Fact]
    [FullTier]
    public async Task Stale_reads_of_a_node_that_was_away_catch_up_though_nothing_changes()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        await nodes.StopAsync("n3");
        Assert.True((await nodes["n1"].Registers.PutAsync("k", Bytes("missed"))).IsOk);
        await nodes.StartAsync("n3", Cancel);

        await Eventually.HoldsAsync(
            async () => await nodes["n3"].Registers.GetAsync("k", ReadMode.Stale) is { IsOk: true } got && Text(got) is "missed", "n3 shows what it has missed");
    }

    [Fact]
    [FullTier]
    public async Task A_node_that_is_not_a_replica_forwards_stale_reads_to_the_replicas()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        Assert.True((await nodes["n1"].Registers.PutAsync("k", Bytes("v"))).IsOk);
        await nodes.StartAsync("n4", Cancel);
        await Eventually.HoldsAsync(() => nodes["n4"].Replicas.View.WaitingFor is null);

        Assert.Equal("v", Text(await nodes["n4"].Registers.GetAsync("k", ReadMode.Stale)));
    }

    [Fact]
    public async Task A_node_that_lost_its_storage_but_kept_its_identity_refuses_to_start()
    {
        await using var nodes = await RegisterNodes.StartAsync(3, Cancel);
        await nodes.StopAsync("n3");
        nodes.LoseStorage("n3");
        var refused = await Assert.ThrowsAsync<DataDirectoryException>(() => nodes.StartAsync("n3", Cancel));
        Assert.Contains("replicas replace", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Too_large_a_value_fails_with_the_limit()
    {
        await using var nodes = await RegisterNodes.StartAsync(1, Cancel);
        var put = await nodes["n1"].Registers.PutAsync("big", new byte[RegisterState.MaxContentBytes + 1]);
        Assert.Equal(OutcomeKind.Failed, put.Outcome);
        Assert.Contains("65536", put.Error, StringComparison.Ordinal);
        Assert.True((await nodes["n1"].Registers.PutAsync("big", new byte[RegisterState.MaxContentBytes])).IsOk);
        await Assert.ThrowsAsync<FormatException>(() => nodes["n1"].Registers.PutAsync("a\u0001b", Bytes("x")));
    }

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    private static string Text(RegisterResult result)
    {
        Assert.True(result.IsOk, $"{result.Outcome} {result.Status} {result.Error}");
        return Encoding.UTF8.GetString(result.Value.Span);
    }
}
