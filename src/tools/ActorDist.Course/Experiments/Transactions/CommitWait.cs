using System.Diagnostics;
using ActorDist.Client;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>
/// Tests Spanner's commit wait. If one transaction finishes before another starts on a different node, it must have the earlier timestamp
/// despite clock skew. The skew is injected, because all nodes share one machine.
/// </summary>
internal sealed class CommitWait : IClusterExperiment
{
    private const int BoundMs = 20;
    private const int Pairs = 20;

    /// <inheritdoc/>
    public string Name => "commit-wait";

    /// <inheritdoc/>
    public string Claim =>
        "With commit wait, transaction timestamps follow real-time order, provided that clock error stays within the configured bound.";

    /// <inheritdoc/>
    public string Explanation =>
        "A transaction returns only after its timestamp is certainly in the past on every clock. A transaction that starts later "
        + "therefore gets a later timestamp.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        await cluster.SkewAsync("n1", $"{BoundMs}ms", cancellation);
        await cluster.SkewAsync("n2", $"-{BoundMs}ms", cancellation);
        var hasty = await PlayAsync(cluster, "without-the-wait", waits: false, cancellation);
        var patient = await PlayAsync(cluster, "with-the-wait", waits: true, cancellation);
        await cluster.SkewAsync("n1", $"{3 * BoundMs}ms", cancellation);
        var wrong = await PlayAsync(cluster, "clocks-beyond-their-bound", waits: true, cancellation);
        Play[] plays = [hasty, patient, wrong];
        cluster.Run.Measured(new RunTable(
            $"Pairs of transactions, with an assumed clock error of at most {BoundMs} ms",
            ["", "in the wrong order", "example", "median ms per transaction"],
            [.. plays.Select(play => (string[])[play.Name, $"{play.Wrong} of {Pairs}", play.Example ?? "", $"{play.MedianMs:0.0}"])]));
        (string, long)[] counts = [.. plays.Select(play => ($"wrong order, {play.Name}", (long)play.Wrong)), ("ms that the wait costs", (long)(patient.MedianMs - hasty.MedianMs))];
        return patient.Wrong > 0 ? Finding.Violated($"despite commit wait and clocks within their bound: {patient.Example}", counts)
            : hasty.Wrong == 0
                ? Finding.Unknown("no pair was misordered even without commit wait, because the machine was too slow", counts)
            : wrong.Wrong == 0 ? Finding.Unknown("a clock beyond its bound misordered no pair, because the machine was too slow", counts)
            : Finding.Held(counts);
    }

    private static async Task<Play> PlayAsync(ExperimentCluster cluster, string name, bool waits, CancellationToken cancellation)
    {
        cluster.Run.Phase(name);
        var (times, wrong, example) = (new List<double>(), 0, (string?)null);
        for (var pair = 0; pair < Pairs; pair++)
        {
            cancellation.ThrowIfCancellationRequested();
            var (cause, effect) = (await WriteAsync("n1", "cause"), await WriteAsync("n2", "effect"));
            if (cause < effect)
                continue;
            wrong++;
            example ??= $"n1 committed at timestamp {cause % 100_000}, then n2 at {effect % 100_000}: a snapshot at {effect % 100_000} "
                + "shows the effect without its cause";
        }

        return new Play(name, wrong, example, times.Order().ElementAt(times.Count / 2));

        async Task<long> WriteAsync(string node, string register)
        {
            var began = Stopwatch.GetTimestamp();
            var write = new Transaction { Then = [Step.Increment($"{name}-{register}")], ClockBoundMs = BoundMs, CommitWait = waits };
            var reply = await cluster.Client(node).TransactAsync(write, cancellation);
            times.Add(Stopwatch.GetElapsedTime(began).TotalMilliseconds);
            return reply is { Outcome: OperationOutcome.Ok, Timestamp: { } timestamp }
                ? timestamp
                : throw new ClusterException($"a transaction on {node} did not succeed: {reply.Error}");
        }
    }

    private sealed record Play(string Name, int Wrong, string? Example, double MedianMs);
}
