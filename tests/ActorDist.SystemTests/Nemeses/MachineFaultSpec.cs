using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Machines;
using ActorDist.Harness.Runs;
using Xunit;

namespace ActorDist.SystemTests.Nemeses;

/// <summary>Replaces machines permanently, in each order that an operator might use. The quorum store must keep every object.</summary>
[FullTier]
public sealed class MachineFaultSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrashOrTimeout))
{
    private const int Objects = 50;
    private readonly RunRecorder _run = new(new DemoTimeline(silent: true));

    [Fact]
    public async Task Should_lose_nothing_if_each_machine_is_replaced_before_during_or_after_its_shutdown()
    {
        // Each object is written to two of three nodes, and none of the original disks is left at the end.
        var client = Home.Node("n1").Client;
        for (var i = 0; i < Objects; i++)
        {
            var put = await client.QuorumPutAsync($"machines/{i}", $"v{i}", new() { W = 2 }, context: null, Cancellation);
            Assert.True(put.IsDone, $"{i}: {put}");
        }

        var faulty = new FaultyCluster(Home, new FaultSwitchLinks(() => Home.Nodes), _run);
        (string Name, MachineRetirement First, MachineRetirement Last)[] changes =
        [
            ("n3", MachineRetirement.Died, MachineRetirement.LeavesAfter),
            ("n2", MachineRetirement.DiesMeanwhile, MachineRetirement.Left),
            ("n1", MachineRetirement.LeavesAfter, MachineRetirement.Died),
        ];
        foreach (var (name, first, last) in changes)
            await faulty.MakeAsync([new ChangedMachines(name, comes: true, (first, last))], TimeSpan.Zero, () => () => true, Cancellation);

        Assert.All(_run.Faults, fault => Assert.Equal(2, fault.Evidence.Count));
        Assert.Equal(["n1", "n2", "n3"], Home.Nodes.Select(node => node.Name));
        for (var i = 0; i < Objects; i++)
        {
            var read = await client.QuorumGetAsync($"machines/{i}", new() { R = 2 }, Cancellation);
            Assert.Equal([$"v{i}"], read.Values.Distinct(StringComparer.Ordinal));
        }
    }
}
