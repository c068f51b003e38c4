using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Registers;

/// <summary>The setup that <c>bench.sh registers --down</c> measures: three nodes, of which one is dead.</summary>
[FullTier]
public sealed class OneDownSpec
{
    [Fact]
    public async Task Should_read_and_write_one_key_without_a_failure_beside_a_dead_member()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var whole = new NodeSystem("production", []);
        await using var system = new OneDown(whole);
        await system.StartAsync(new Progress<string>(), cancellation);
        var run = new SystemRun(system, new LoadOptions(Keys: 1, TimeSpan.Zero, TimeSpan.FromSeconds(1)), new Progress<string>());
        await run.PrepareAsync(cancellation);

        var measured = await run.MeasureAsync(BenchWorkload.All.Single(each => each.Kind == OperationKind.PutOrGetOfOne), TimeSpan.Zero, cancellation);

        Assert.Equal([true, true, false], whole.Members.Select(member => ProcessIdentity.Of(member.Pid) is { IsAlive: true }));
        Assert.True(measured is { IsClean: true, OpsPerSecond: > 0 }, $"{measured}");
    }
}
