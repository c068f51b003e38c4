using System.Collections.Concurrent;
using ActorDist.Client;
using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses.Nodes;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Tour.Steps;

/// <summary>Tour steps about slow links and silent nodes.</summary>
internal static class NetworkSteps
{
    /// <summary>The stage starts its nodes with this threshold.</summary>
    public const int PhiThreshold = 8;

    private const int Delay = 150;

    public static async Task<Finding> LatencyAsync(StepCluster cluster)
    {
        const string Chart = "Time for a read from all replicas (ms)";
        const int Timeout = 1000, Samples = 5, MostWarmUpReads = 40;
        var (timeline, run) = (cluster.Timeline, cluster.Lab.Run);
        var reads = new ConcurrentQueue<(string? Phase, double Ms, bool IsAnswered)>();
        timeline.Add(new Mark(timeline.Now, MarkKind.Threshold, Chart, Text: "timeout or failure", Value: Timeout));
        timeline.Caption($"A client of {cluster.First} keeps reading a key from all replicas.");
        run.Phase("healthy");
        await using (BackgroundLoop.Sampling(StepCluster.SampleInterval / 2, ReadAsync))
        {
            // The first reads of a cold node are slow.
            await cluster.UntilAsync("reads succeed", () => Times("healthy", answered: true).Length is >= Samples and var count
                && (Median("healthy") < Delay || count >= MostWarmUpReads));
            await cluster.Lab.BreakAsync(new LinkFault.Slow(Delay: $"{Delay}ms"), $"Every link is delayed by {Delay} ms", cluster.Stop);
            run.Phase("delayed");
            timeline.Caption($"Every link now adds {Delay} ms each way. Nothing reports an error.");
            await cluster.UntilAsync("delayed reads succeed", () => Times("delayed", answered: true).Length >= Samples);
            await cluster.SpeakerAsync("Drop messages");
            await cluster.PartitionAsync("Some links drop everything. Until the timeout, that looks exactly like a slow link.");
            run.Phase("dropped");
            await cluster.UntilAsync("reads end", () => reads.Count(read => read.Phase is "dropped") >= 2);
            await cluster.HealAsync("The links are healed, and reads are fast again.");
            await cluster.UntilAsync("reads succeed again", () => Times("healing", answered: true).Length >= Samples);
        }

        var failed = reads.Count(read => !read.IsAnswered);
        return CompareLatencies(Median("healthy"), Median("delayed"), Times("dropped", answered: true).Length, failed);

        double Median(string phase) => Times(phase, answered: true).TakeLast(Samples).Order().ElementAt(Samples / 2);

        double[] Times(string phase, bool answered) =>
            [.. reads.Where(read => (read.Phase, read.IsAnswered) == (phase, answered)).Select(read => read.Ms)];

        async Task ReadAsync(CancellationToken stop)
        {
            var (phase, began) = (run.CurrentPhase, timeline.Now);
            var settings = cluster.Everywhere with { R = ReplicaCount.All, Timeout = TimeSpan.FromMilliseconds(Timeout) };
            var read = await cluster.Lab.Client(cluster.First).QuorumGetAsync($"tour/{cluster.Key}", settings, stop);
            var ms = Math.Round((timeline.Now - began) * 1000);
            var isInOnePhase = string.Equals(phase, run.CurrentPhase, StringComparison.Ordinal);
            reads.Enqueue((isInOnePhase ? phase : null, ms, read.IsAnswered));
            timeline.Point(Chart, "read", read.IsAnswered ? ms : Timeout);
            timeline.Holds(cluster.First, read.IsAnswered ? $"read: {ms} ms" : "read failed", gauge: read.IsAnswered ? ms / Timeout : 1);
            timeline.Add(new Mark(began, MarkKind.Operation, "reads", cluster.First, "read", read.IsAnswered ? "ok" : "failed", Until: timeline.Now));
        }
    }

    /// <summary>The step claims that the slow links made reads slower, and that no read got through the cut ones.</summary>
    /// <param name="healthyMs">The median read on healthy links.</param>
    /// <param name="delayedMs">The median read on slow links.</param>
    /// <param name="answeredWhileDropped">The reads that succeeded while messages were dropped.</param>
    /// <param name="failed">The failed reads of the whole step, as its chart counts them.</param>
    internal static Finding CompareLatencies(double healthyMs, double delayedMs, int answeredWhileDropped, int failed)
    {
        var medians = $"The median read took {healthyMs:0} ms, then {delayedMs:0} ms on slow links";
        if (answeredWhileDropped > 0)
            return Finding.Violated($"{answeredWhileDropped} reads from all replicas succeeded while messages were dropped.");
        if (delayedMs < 2 * Delay)
            return Finding.Violated($"{medians}, which is less than the delay of a round trip.");
        if (delayedMs - healthyMs < Delay)
            return Finding.Unknown($"{medians}. The machine is too busy to show the delay.");
        return Finding.Held() with { Summary = $"{medians}. None got through the cut links, and {failed} failed in all." };
    }

    public static async Task<Finding> PhiAsync(StepCluster cluster)
    {
        const int Ceiling = 12;
        var (timeline, observer, victim) = (cluster.Timeline, cluster.Lab.Node(cluster.First), cluster.Lab.Node(cluster.Last));
        var chart = $"{observer.Name}'s suspicion of {victim.Name} (phi, drawn up to {Ceiling})";
        var before = (await observer.Client.MembersAsync(cluster.Stop)).Member(victim.Name);
        var (phi, silence) = (0.0, 0.0);
        timeline.Add(new Mark(timeline.Now, MarkKind.Threshold, chart, Text: $"threshold {PhiThreshold}", Value: PhiThreshold));
        await cluster.Lab.Faults.BeginAsync(new PausedNode(victim.Name), cluster.Stop);
        timeline.Caption($"{victim.Name} is paused, as in a long garbage collection. Phi rises with every missed heartbeat.");
        await using var sampler = BackgroundLoop.Sampling(StepCluster.SampleInterval / 2, async stop =>
        {
            var seen = (await observer.Client.PhiAsync(stop)).Members.FirstOrDefault(each => string.Equals(each.Address, before?.Node, StringComparison.Ordinal));
            (silence, phi) = ((seen?.SinceLastHeartbeatMs ?? 0) / 1000, Math.Abs(Math.Min(seen?.Phi ?? 0, Ceiling)));
            timeline.Point(chart, "phi", Math.Round(phi, 1));
            timeline.Holds(observer.Name, $"φ({victim.Name}) {(phi < Ceiling ? "=" : ">")} {phi:0.0}", gauge: phi / PhiThreshold);
        });
        await cluster.UntilAsync("phi reaches its threshold", () => phi >= PhiThreshold);
        var detected = silence;
        await cluster.UntilAsync("the node is marked unreachable", async () => (await observer.Client.MembersAsync(cluster.Stop)).Suspects(victim.Name));
        timeline.Caption($"{observer.Name} marks {victim.Name} unreachable. It cannot tell whether {victim.Name} is slow or dead.");

        await cluster.SpeakerAsync($"Resume {victim.Name}");
        await cluster.Lab.Faults.EndAsync(new PausedNode(victim.Name), cluster.Stop);
        timeline.Caption($"{victim.Name} was alive all along. Its next heartbeat resets phi.");
        await cluster.UntilHealthyAsync();
        await cluster.UntilAsync("phi falls", () => phi < 1);
        var after = (await observer.Client.MembersAsync(cluster.Stop)).Member(victim.Name);
        return Finding.Of(
            after == before,
            $"Phi passed {PhiThreshold} after {detected:0.0} s of silence, so {victim.Name} was marked unreachable although it had not crashed.");
    }
}
