using ActorDist.Lab.Experiments;
using ActorDist.Lab.Nemeses.Clocks;
using ActorDist.Lab.Runs;
using ActorDist.Testbed.Links;
using static ActorDist.Lab.Stage.Steps.StepCluster;

namespace ActorDist.Lab.Stage.Steps;

/// <summary>Tour steps on the quorum store.</summary>
internal static class QuorumSteps
{
    private const string Requests = "Requests and replies";

    /// <summary>A client cannot see single acknowledgements, so one concurrent write per value of w measures when each arrives.</summary>
    public static async Task<Finding> AcknowledgementsAsync(StepCluster cluster)
    {
        const int Farthest = 600;
        var (timeline, replicas, first) = (cluster.Timeline, cluster.Nodes, cluster.First);
        var gap = Farthest / (replicas.Length - 1);
        timeline.Caption($"{first} sends one write for each w. The times are measured, and the messages are drawn from the link delays.");
        await cluster.PutAsync(first, $"tour/{cluster.Key}", "warm-up", "all");
        foreach (var (i, node) in replicas.Index().Skip(1))
        {
            var slow = new LinkFault.Slow(Delay: $"{i * gap}ms") { Only = new LinkFault.Partition([first], [node]) };
            await cluster.Lab.BreakAsync(slow, $"{node} is {i * gap} ms from {first}", cluster.Stop);
        }

        timeline.Pace(0.2);
        var (began, acknowledged) = (timeline.Now, 0);
        foreach (var (i, node) in replicas.Index().Skip(1))
        {
            var arrival = began + (i * gap / 1000.0);
            timeline.Add(new Mark(began, MarkKind.Message, first, node, "write", Until: arrival));
            timeline.Add(new Mark(arrival, MarkKind.Holds, node, Text: "stored"));
            timeline.Add(new Mark(arrival, MarkKind.Message, node, first, "ack", Until: arrival + arrival - began));
        }

        var majority = (replicas.Length / 2) + 1;
        var times = await Task.WhenAll(Enumerable.Range(1, replicas.Length).Select(async w =>
        {
            await cluster.PutAsync(first, $"tour/{cluster.Key}-{w}", "value", $"{w}");
            var (ms, count) = (Math.Round((timeline.Now - began) * 1000), Interlocked.Increment(ref acknowledged));
            timeline.Holds(first, $"{count} of {replicas.Length} acks", gauge: (double)count / replicas.Length);
            timeline.Bar("Milliseconds until the client's write returned", w == majority ? $"w={w} (majority)" : $"w={w}", ms);
            return ms;
        }));
        timeline.Pace(1);
        await cluster.HealAsync("A larger w survives more failures and waits for a slower replica.");
        if (times[majority - 1] >= 2 * Farthest)
            return Finding.Unknown($"The majority write took {times[majority - 1]} ms. It waited for every replica, or the machine is too busy.");
        // Each bound lies halfway between the round trips to two neighbouring replicas.
        return Finding.Of(
            times.Index().All(each => each.Item >= ((2 * each.Index) - 1) * gap) && times[0] < 2 * Farthest,
            $"The write returned after {times[0]} ms with w=1, {times[majority - 1]} ms with a majority and {times[^1]} ms with all {replicas.Length} replicas.");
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
        await cluster.SpeakerAsync($"Move the client to {cluster.Last}");
        timeline.Caption($"A load balancer sends the same client to {cluster.Last}. Its own write has vanished.");
        var moved = Text(await cluster.GetAsync(cluster.Last, key));
        timeline.Reply(Requests, cluster.Last, "read, r=1", moved, highlight: true);
        await cluster.HealAsync("Read repair brings the stale replicas up to date.");
        var healed = Text(await cluster.ConvergedAsync(key));
        timeline.Reply(Requests, cluster.Last, "read after the heal", healed);
        return Finding.Of(
            (own, moved, healed) is ("version 2", "version 1", "version 2"),
            $"The client wrote version 2, read {own} on {cluster.First}, and then read {moved} on {cluster.Last}.");
    }

    public static async Task<Finding> ReorderAsync(StepCluster cluster)
    {
        var key = $"tour/{cluster.Key}";
        await cluster.PartitionAsync("X and Y are written on different sides while messages cannot cross.");
        var (left, right) = (await FirstSeenAsync(cluster.First, "X"), await FirstSeenAsync(cluster.Last, "Y"));
        await cluster.HealAsync("Each side now receives the other write, after its own.");
        var both = await cluster.ConvergedAsync(key);
        var (here, there) = (Order(cluster.First, left), Order(cluster.Last, right));
        return Finding.Of(
            (here, there) is ("X, then Y", "Y, then X"), $"The same 2 writes appeared as {here} on {cluster.First}, but as {there} on {cluster.Last}.");

        async Task<string> FirstSeenAsync(string node, string value)
        {
            await cluster.PutAsync(node, key, value, "1");
            var seen = "";
            await cluster.UntilAsync($"{node} shows a value", async () => (seen = Text(await cluster.GetAsync(node, key))).Length > 0);
            await cluster.ShowAsync(key);
            cluster.Timeline.Reply($"An observer on {node}", node, "first read", seen);
            return seen;
        }

        string Order(string node, string first)
        {
            var order = string.Join(", then ", both.Values.Prepend(first).Distinct(StringComparer.Ordinal));
            cluster.Timeline.Reply($"An observer on {node}", node, "second read", Text(both));
            cluster.Timeline.Reply($"An observer on {node}", node, "order seen", order, highlight: true);
            return order;
        }
    }

    public static async Task<Finding> LastWriteWinsAsync(StepCluster cluster)
    {
        const string Lww = "Last write wins", Siblings = "The same writes with vector clocks";
        var (timeline, key, other, clock) = (cluster.Timeline, $"lww/{cluster.Key}", $"tour/{cluster.Key}", new WrongClock(cluster.Last, "-1h"));
        await cluster.Lab.Faults.BeginAsync(clock, cluster.Stop);
        timeline.Caption($"The clock of {cluster.Last} is 1 hour behind, so its later write gets an earlier timestamp.");
        foreach (var (node, value) in ((string, string)[])[(cluster.First, "draft"), (cluster.Last, "final")])
        {
            await Task.WhenAll(cluster.PutAsync(node, key, value, "quorum"), cluster.PutAsync(node, other, value, "quorum"));
            timeline.Holds(node, value, "written here");
            timeline.Reply(Lww, node, $"write {value}", "acknowledged");
        }

        await cluster.SpeakerAsync("Read it back");
        await cluster.Lab.Faults.EndAsync(clock, cluster.Stop);
        var (kept, siblings) = (await cluster.ConvergedAsync(key), await cluster.GetAsync(cluster.First, other, "all"));
        timeline.Caption("The older value has the higher timestamp. No client saw an error.");
        timeline.Reply(Lww, "all", "read", Text(kept), highlight: true);
        timeline.Reply(Siblings, "all", "read", Text(siblings));
        return Finding.Of(
            kept.Values is ["draft"] && siblings.Values is ["draft", "final"],
            $"Of 2 acknowledged writes, last-write-wins kept only \"{Text(kept)}\", while vector clocks kept {siblings.Values.Count} as siblings.");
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

    private static async Task WriteAsync(StepCluster cluster, string node, string key, string value, string w, string? context = null)
    {
        await cluster.PutAsync(node, key, value, w, context);
        await cluster.ShowAsync(key);
        cluster.Timeline.Reply(Requests, node, $"write {value}, w={w}", "acknowledged");
    }
}
