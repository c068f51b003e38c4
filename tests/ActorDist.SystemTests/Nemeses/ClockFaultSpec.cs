using System.Diagnostics;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Nemeses.Clocks;
using ActorDist.Harness.Runs;
using Xunit;

namespace ActorDist.SystemTests.Nemeses;

/// <summary>One node whose system clock is wrong.</summary>
[FullTier]
public sealed class ClockFaultSpec() : ClusterTest(RealCluster.Of(1))
{
    private const string Name = "n1";
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(2);

    [Fact]
    public async Task Should_report_the_faked_time_without_using_much_cpu()
    {
        if (KnownNemeses.Of("faketime").Lacks(Machine.Own, Worlds.Processes) is { } lack)
            Assert.Skip(lack);
        var run = new RunRecorder(new DemoTimeline(silent: true));
        await new FaultyCluster(Home, new FaultSwitchLinks(() => Home.Nodes), run).MakeAsync([new FakedTime(Name)], Window, () => () => true, Cancellation);
        Assert.Contains(Assert.Single(run.Faults).Evidence, seen => seen.StartsWith("n1 reported the time", StringComparison.Ordinal));

        using var node = Process.GetProcessById(Home.Node(Name).Identity!.Value.Pid);
        var before = node.TotalProcessorTime;
        await Task.Delay(Window, Cancellation);
        node.Refresh();
        Assert.InRange(node.TotalProcessorTime - before, TimeSpan.Zero, Window / 2);
    }
}
