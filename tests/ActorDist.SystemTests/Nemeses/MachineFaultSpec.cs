using ActorDist.Lab.Demo;
using ActorDist.Lab.Experiments.Quorum;
using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Nemeses.Machines;
using ActorDist.Lab.Runs;
using ActorDist.Testbed.Links;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Nemeses;

/// <summary>Machines go for good and others come, in the orders in which operators do it: whatever the quorum store had is there.</summary>
[FullTier]
public sealed class MachineFaultSpec : IAsyncLifetime
{
    private const int Objects = 50;
    private readonly ClusterHome _home = new(Directory.CreateTempSubdirectory("actordist-machines-").FullName);
    private readonly RunRecorder _run = new(new DemoTimeline(silent: true));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() =>
        await new ClusterControl(_home).StartAllAsync(ClusterSpec.Of(3, "lab", freePorts: true, []), new Progress<string>(), Cancellation);

    public async ValueTask DisposeAsync()
    {
        await new ClusterControl(_home).KillAllAsync();
        Directory.Delete(_home.Folder, recursive: true);
    }

    [Fact]
    public async Task Should_lose_nothing_when_every_machine_is_replaced_before_while_or_after_it_goes()
    {
        // Two of three have each object, and no disk of the beginning is left in the end.
        var client = new QuorumHttpClient(_home.Node("n1").Spec.Http);
        for (var i = 0; i < Objects; i++)
        {
            var put = await client.PutAsync($"machines/{i}", $"v{i}", "w=2", context: null, Cancellation);
            Assert.True(put.IsDone, $"{i}: {put}");
        }

        var faulty = new FaultyCluster(_home, new FaultSwitchLinks(() => _home.Nodes), _run);
        (string Name, Farewell First, Farewell Last)[] changes =
        [
            ("n3", Farewell.Died, Farewell.LeavesAfter), ("n2", Farewell.DiesMeanwhile, Farewell.Left), ("n1", Farewell.LeavesAfter, Farewell.Died),
        ];
        foreach (var (name, first, last) in changes)
            await faulty.MakeAsync([new ChangedMachines(name, comes: true, (first, last))], TimeSpan.Zero, () => () => true, Cancellation);

        Assert.All(_run.Faults, fault => Assert.Equal(2, fault.Evidence.Count));
        Assert.Equal(["n1", "n2", "n3"], _home.Nodes.Select(node => node.Name));
        for (var i = 0; i < Objects; i++)
            Assert.Equal([$"v{i}"], (await client.GetAsync($"machines/{i}", "r=2", Cancellation)).Values.Distinct(StringComparer.Ordinal));
    }
}
