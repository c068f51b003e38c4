using ActorDist.Harness.Links;
using ActorDist.Harness.Nemeses.Clocks;
using ActorDist.Harness.Runs;
using static ActorDist.Course.Tour.Steps.StepCluster;

namespace ActorDist.Course.Tour.Steps;

/// <summary>Tour steps on the quorum store.</summary>
internal static class QuorumSteps
{
    private const string Requests = "Requests and replies";
    private const int Farthest = 600;

    /// <summary>Times one write for each w, then traces a majority write.</summary>
    public static async Task<Finding> AcknowledgementsAsync(StepCluster cluster)
    {
        var (timeline, replicas, first) = (cluster.Timeline, cluster.Nodes, cluster.First);
        var gap = Farthest / (replicas.Length - 1);
        timeline.Caption($"{first} sends one write for each w to near and far replicas.");
        await cluster.PutAsync(first, $"tour/{cluster.Key}", "warm-up", "all");
        foreach (var (i, node) in replicas.Index().Skip(1))
        {
            var slow = new LinkFault.Slow(Delay: $"{i * gap}ms") { Only = new LinkFault.Partition([first], [node]) };
            await cluster.Lab.BreakAsync(slow, $"{node} is {i * gap} ms from {first}", cluster.Stop);
        }

        var began = timeline.Now;
        var majority = (replicas.Length / 2) + 1;
        var times = await Task.WhenAll(Enumerable.Range(1, replicas.Length).Select(async w =>
        {
            await cluster.PutAsync(first, $"tour/{cluster.Key}-{w}", "value", $"{w}");
            var ms = Math.Round((timeline.Now - began) * 1000);
            timeline.Bar("Milliseconds until the client's write returned", w == majority ? $"w={w} (majority)" : $"w={w}", ms);
            return ms;
        }));
        await ReplayAsync(cluster, await cluster.TracePutAsync(first, $"tour/{cluster.Key}-traced", "A", "quorum"), majority);
        await cluster.FreezeAsync("A larger w survives more lost disks. It also waits longer, and fails if fewer than w replicas answer.");
        return CompareWrites(times);
    }

    /// <summary>The step claims that a write waits for the nearest w replicas, and not for the others.</summary>
    /// <param name="times">The milliseconds that a write took for each w, from 1.</param>
    internal static Finding CompareWrites(double[] times)
    {
        var gap = Farthest / (times.Length - 1);
        var majority = times[times.Length / 2];
        var observed = $"The write returned after {times[0]} ms with w=1, {majority} ms with a majority "
            + $"and {times[^1]} ms with all {times.Length} replicas.";

        // A write that waits for w replicas must take longer than the midpoint between the round trips to replicas w - 1 and w.
        if (times.Index().Any(each => each.Item < ((2 * each.Index) - 1) * gap))
            return Finding.Violated(observed);
        var isOrdered = majority - times[0] >= gap / 2.0 && times[^1] - majority >= gap / 2.0;
        if (!isOrdered || majority >= 2 * Farthest)
            return Finding.Unknown($"{observed} It waited for too many, or the machine is too busy.");
        return Finding.Held() with { Summary = observed };
    }

    public static async Task<Finding> StaleReadAsync(StepCluster cluster)
    {
        var (timeline, key) = (cluster.Timeline, $"tour/{cluster.Key}");
        timeline.Caption("Every replica has version 1 of a profile.");
        await WriteAsync(cluster, cluster.First, key, "version 1", "all");
        await cluster.PartitionAsync("During a partition, the client saves version 2 and reads it back.");
        await WriteAsync(cluster, cluster.First, key, "version 2", "1", (await cluster.GetAsync(cluster.First, key)).Context);
        var own = Text(await cluster.GetAsync(cluster.First, key, "quorum"));
        timeline.Reply(Requests, cluster.First, "read, r=quorum", own);
        timeline.Holds(cluster.First, own, "the client is here");
        await cluster.SpeakerAsync($"Move the client to {cluster.Last}");
        timeline.Caption($"A load balancer sends the same client to {cluster.Last}. Its own write has vanished.");
        var moved = Text(await cluster.GetAsync(cluster.Last, key));
        timeline.Reply(Requests, cluster.Last, "read, r=1", moved, highlight: true);
        timeline.Holds(cluster.First, own, "the client wrote here");
        timeline.Holds(cluster.Last, moved, "the client is here now");
        await cluster.FreezeAsync($"The client moved to {cluster.Last}, which has not received its write. Read repair fixes that after the heal.");
        await cluster.UntilHealthyAsync();
        var healed = Text(await cluster.ConvergedAsync(key));
        return Finding.Of(
            (own, moved, healed) is ("version 2", "version 1", "version 2"),
            $"The client wrote version 2, read {own} on {cluster.First}, and then read {moved} on {cluster.Last}.");
    }

    public static async Task<Finding> ReorderAsync(StepCluster cluster)
    {
        const string List = "What two observers read";
        var (timeline, key) = (cluster.Timeline, $"tour/{cluster.Key}");
        await cluster.PartitionAsync("X and Y are written on different sides while messages cannot cross.");
        await cluster.PutAsync(cluster.First, key, "X", $"{cluster.Nodes.Length - cluster.Minority.Length}");
        await cluster.PutAsync(cluster.Last, key, "Y", $"{cluster.Minority.Length}");
        var first = await cluster.ShowAsync(key);
        timeline.Reply(List, cluster.First, "first sees", Text(first[0]));
        timeline.Reply(List, cluster.Last, "first sees", Text(first[^1]));
        await cluster.HealAsync("Each side receives the other write after its own. All nodes have both, but they disagree on the order.");
        var orders = await Task.WhenAll(cluster.Nodes.Zip(first, async (node, before) =>
        {
            string[] order = [];
            await cluster.UntilAsync($"{node} has both writes", async () =>
                (order = [.. before.Values.Union((await cluster.GetAsync(node, key)).Values, StringComparer.Ordinal)]).Length == 2);
            timeline.Holds(node, string.Join(", then ", order));
            return order;
        }));
        timeline.Reply(List, cluster.First, $"then sees {orders[0][1]}", $"order {string.Concat(orders[0])}", highlight: true);
        timeline.Reply(List, cluster.Last, $"then sees {orders[^1][1]}", $"order {string.Concat(orders[^1])}", highlight: true);
        return Finding.Of(
            first is [{ Values: ["X"] }, .., { Values: ["Y"] }] && orders is [["X", "Y"], .., ["Y", "X"]],
            $"The same 2 writes appeared as {string.Concat(orders[0])} on {cluster.First}, but as {string.Concat(orders[^1])} on {cluster.Last}.");
    }

    public static async Task<Finding> LastWriteWinsAsync(StepCluster cluster)
    {
        const string Reads = "Reading from all replicas";
        var (timeline, key, other, clock) = (cluster.Timeline, "", $"tour/{cluster.Key}", new WrongClock(cluster.Last, "-1h"));
        await cluster.Lab.Faults.BeginAsync(clock, cluster.Stop);
        timeline.Caption($"The clock of {cluster.Last} is 1 hour behind, so its later write gets an earlier timestamp.");
        (string Node, string Value)[] writes = [(cluster.First, "draft"), (cluster.Last, "final")];
        TracedOperation[] traces = [];

        // Retry with a new key if both writes show the same timestamp. That happens if anti-entropy brings the draft to the slow node
        // between them.
        for (var attempt = 1; attempt <= 5 && traces.Select(StampOf).Distinct(StringComparer.Ordinal).Count() < 2; attempt++)
        {
            key = $"lww/{cluster.Key}-{attempt}";
            traces = [await cluster.TracePutAsync(cluster.First, key, "draft", "quorum"), await cluster.TracePutAsync(cluster.Last, key, "final", "quorum")];
        }

        foreach (var ((node, value), trace) in writes.Zip(traces))
        {
            await cluster.PutAsync(node, other, value, "quorum");
            timeline.Holds(node, $"wrote {value}", $"stamped {StampOf(trace)}");
            timeline.Sequence("Two writes, one after the other (times in UTC)", trace.Rows($"write {value}")
                .Where(row => row.From is SequenceRow.Client || row.To is SequenceRow.Client || (row.StartsWith("store ")
                    && row.IsWithin(node, cluster.Nodes[1]) && !row.IsWithin(node)))
                .DistinctBy(row => (row.From, row.To)));
        }

        await cluster.SpeakerAsync("Read it back");
        var (kept, siblings) = (await cluster.GetAsync(cluster.First, key, "all"), await cluster.GetAsync(cluster.First, other, "all"));
        foreach (var node in cluster.Nodes[1..^1])
            timeline.Holds(node, $"keeps {Text(await cluster.GetAsync(node, key))}");
        timeline.Reply(Reads, "", "last write wins", Text(kept), highlight: true);
        timeline.Reply(Reads, "", "the same writes with vector clocks", Text(siblings));
        await cluster.FreezeAsync($"The replicas keep {StampOf(traces[0])} over {StampOf(traces[1])}, so the later write is lost. No client saw an error.");
        await cluster.Lab.Faults.EndAsync(clock, cluster.Stop);
        return Finding.Of(
            kept.Values is ["draft"] && siblings.Values is ["draft", "final"],
            $"Of 2 acknowledged writes, last-write-wins kept only \"{Text(kept)}\", while vector clocks kept {siblings.Values.Count} as siblings.");

        static string StampOf(TracedOperation write) => write.Trace.Rows.First(row => row.StartsWith("minted")).Text.Split(' ')[^1].Split('.')[0];
    }

    public static async Task<Finding> VectorClocksAsync(StepCluster cluster)
    {
        const string List = "Values and their vector clocks";
        var (timeline, key) = (cluster.Timeline, $"tour/{cluster.Key}");
        timeline.Caption("A vector clock counts the writes that each node has coordinated.");
        await PlanAsync(cluster.First, "pizza", "all", context: null);
        var common = (await cluster.GetAsync(cluster.First, key)).Context;
        await cluster.PartitionAsync("Both sides replace pizza. Neither clock includes the other, so the writes are concurrent.");
        var (left, right) = (await PlanAsync(cluster.First, "sushi", "1", common), await PlanAsync(cluster.Last, "tacos", "1", common));
        if (await cluster.ShowAsync(key, withClocks: true) is not [{ Values: ["sushi"] }, .., { Values: ["tacos"] }])
            return Finding.Violated("During the partition, a side did not hold exactly its own write.");
        await cluster.HealAsync("The store cannot order the two writes, so it keeps both as siblings.");
        var siblings = await cluster.ConvergedAsync(key, withClocks: true);
        timeline.Reply(List, "all", $"read {Text(siblings)}", $"{siblings.Clock}", highlight: true);
        await cluster.SpeakerAsync("Resolve the siblings");
        timeline.Caption("A client that has read both writes a new value. Its clock includes both, so it replaces them.");
        await PlanAsync(cluster.First, "buffet", "all", siblings.Context);
        var resolved = await cluster.ConvergedAsync(key, withClocks: true);
        return Finding.Of(
            siblings.Values is ["sushi", "tacos"] && resolved.Values is ["buffet"],
            $"The concurrent clocks {left} and {right} gave {siblings.Values.Count} siblings, and the write at {resolved.Clock} left {resolved.Values.Count} value.");

        async Task<string> PlanAsync(string node, string dinner, string w, string? context)
        {
            await cluster.PutAsync(node, key, dinner, w, context);
            var clock = $"{(await cluster.GetAsync(node, key)).Clock}";
            await cluster.ShowAsync(key, withClocks: true);
            timeline.Reply(List, node, $"write {dinner}", clock);
            return clock;
        }
    }

    /// <summary>Animates a write's messages after it has finished, because its trace is not available earlier.</summary>
    private static async Task ReplayAsync(StepCluster cluster, TracedOperation write, int w)
    {
        var (timeline, began) = (cluster.Timeline, cluster.Timeline.Now);
        timeline.Caption($"A traced write with w={w}, replayed. The client has its reply before the farthest replica answers.");
        timeline.Pace(0.2);
        var marks = write.Packets(began).DistinctBy(mark => (mark.Subject, mark.Target)).Concat(write.Trace.Rows.Where(row => row.Text is "fsync")
            .Select(row => new Mark(began + (row.SentMs!.Value / 1000), MarkKind.Holds, row.From, Text: "A", Detail: $"on disk after {row.SentMs:0} ms"))).ToList();
        marks.ForEach(timeline.Add);
        timeline.Sequence("One write (resends left out)", write.Rows($"write A, w={w}").Where(row => !row.IsWithin(row.From)).DistinctBy(row => (row.From, row.To))
            .Select(row => row with { Sent = row.SentMs ?? 0, Received = row.ReceivedMs ?? row.SentMs }));
        await cluster.UntilAsync("the replay ends", () => marks.TrueForAll(mark => (mark.Until ?? mark.At) < timeline.Now));
    }

    private static async Task WriteAsync(StepCluster cluster, string node, string key, string value, string w, string? context = null)
    {
        await cluster.PutAsync(node, key, value, w, context);
        await cluster.ShowAsync(key);
        cluster.Timeline.Reply(Requests, node, $"write {value}, w={w}", "acknowledged");
    }
}
