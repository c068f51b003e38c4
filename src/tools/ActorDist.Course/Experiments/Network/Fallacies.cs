using System.Globalization;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Network;

/// <summary>
/// Breaks three of Deutsch's fallacies with the fault switch: reliable network, zero latency and infinite bandwidth. Measures each through
/// client latency.
/// </summary>
internal sealed class Fallacies : IClusterExperiment
{
    private const int Delay = 50;
    private const int Rate = 128 * 1024;

    /// <summary>TCP's retransmission timeout in ms, less a margin for early timers.</summary>
    private const double Retransmission = 180;

    /// <summary>The extra round-trip time in ms that is tolerated on a busy machine.</summary>
    private const double Busy = 100;

    /// <inheritdoc/>
    public string Name => "fallacies";

    /// <inheritdoc/>
    public string Claim =>
        "Injected latency, loss, bandwidth limits and a partition each show up in round-trip times, which recover after the heal.";

    /// <inheritdoc/>
    public string Explanation =>
        "A request waits for messages between the nodes, so any delay, loss or limit on their links adds to its time. Nothing but "
        + "that time tells the client about the fault.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(3);

    /// <inheritdoc/>
    public bool NeedsSharedNetwork => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        // Warm up, because a process's first requests are slow.
        await RoundTrips.MeasureAsync("warm-up", cluster.Client("n1"), isCut: false, cancellation);
        var before = await MeasureAsync(cluster, "before", fault: null, "", cancellation);
        var delay = await MeasureAsync(cluster, "latency", new LinkFault.Slow(Delay: $"{Delay}ms"), $"every link delays by {Delay} ms", cancellation);
        var loss = await MeasureAsync(
            cluster, "loss", new LinkFault.Slow(Loss: "20%"), "every link loses 20 % of its frames, which TCP retransmits", cancellation);
        var rate = await MeasureAsync(
            cluster, "bandwidth", new LinkFault.Slow(Rate: "128KiB"), "every link is limited to 128 KiB/s", cancellation);
        var cut = await MeasureAsync(
            cluster, "cut", new LinkFault.Partition(["n1", "n2"], ["n3"]), "n3 is isolated", cancellation);
        var after = await MeasureAsync(cluster, "after", fault: null, "", cancellation);
        cluster.Run.Measured(new RunTable("Round trips", RoundTrips.Columns, [.. new[] { before, delay, loss, rate, cut, after }.Select(row => row.Cells)]));

        var late = loss.Gets.Count(get => get >= Retransmission);
        (string, long)[] counts =
        [
            ("round trip before in microseconds", (long)(1000 * before.Median)), ("with latency", (long)(1000 * delay.Median)),
            ("with loss", (long)(1000 * loss.Median)), ("late by a retransmission", late), ("answered in the cut by all three", cut.Gets.Count),
            ("put of 60 KiB before in ms", (long)before.Put!), ("with bandwidth", (long)rate.Put!), ("round trip after in microseconds", (long)(1000 * after.Median)),
        ];
        var carried = 1000.0 * RoundTrips.LargeValue / Rate;
        return delay.Median < 2 * Delay ? Violated($"a round trip took {delay.Median:0.0} ms despite a delay of {Delay} ms each way")
            : rate.Put < 0.8 * carried ? Violated($"60 KiB at 128 KiB/s should take {carried:0} ms, but the put took {rate.Put:0} ms")
            : late == 0 ? Finding.Violated("no round trip was delayed by a retransmission despite 20 % loss", counts)
            : cut.Gets.Count > 0 ? Violated($"all three replicas answered {cut.Gets.Count} gets during the partition")
            : after.Median >= before.Median + (2 * Delay)
                ? Violated($"a round trip takes {after.Median:0.0} ms after the heal, and took {before.Median:0.0} ms before the faults")
            : new[] { before, delay, loss, rate, after }.Any(row => row.Unanswered > 0)
                ? Finding.Unknown("some gets were not answered although no link was cut", counts)
            : delay.Median > before.Median + (2 * Delay) + Busy ? Finding.Unknown("the machine was too busy: round trips took longer than their delay explains", counts)
            : Finding.Held(counts);

        Finding Violated(FormattableString reason) => Finding.Violated(reason.ToString(CultureInfo.InvariantCulture), counts);
    }

    private static async Task<RoundTrips> MeasureAsync(
        ExperimentCluster cluster, string phase, LinkFault? fault, string said, CancellationToken cancellation)
    {
        cluster.Run.Phase(phase);
        if (fault is not null)
            await cluster.BreakAsync(fault, said, cancellation);
        var measured = await RoundTrips.MeasureAsync(phase, cluster.Client("n1"), isCut: fault is LinkFault.Partition, cancellation);
        cluster.Say("measured", $"{measured}");
        if (fault is not null)
        {
            cluster.Observed($"{measured}");
            await cluster.HealAsync(cancellation);
            await cluster.UntilReachesAsync("n1", ["n2", "n3"], cancellation);
        }

        return measured;
    }
}
