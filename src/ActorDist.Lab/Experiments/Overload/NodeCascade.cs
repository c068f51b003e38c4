using ActorDist.Lab.Runs;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Testbed.Requests;
using ActorDist.Verification.Histories;

namespace ActorDist.Lab.Experiments.Overload;

/// <summary><see cref="Cascade"/> on real nodes: the same rising load with admission control on, and then off.</summary>
internal sealed class NodeCascade : IClusterExperiment
{
    private const int WarmUpSeconds = 30, WindowSeconds = 5;

    /// <summary>The share of the capacity that must remain at the highest load. The clients use the same CPUs as the nodes.</summary>
    private const double Enough = 0.5;

    /// <summary>Multiples of the capacity. The last one is repeated, and its median counts.</summary>
    private static readonly double[] Steps = [0.5, 1, 2, 3, 3, 3, 3, 3];

    public string Name => "cascade";

    public string Claim => "Without admission control, overloaded nodes finish almost nothing in time. With it, they reject the excess and keep serving.";

    public ClusterSpec Cluster => ClusterSpec.Of(3, "production", freePorts: true, ["actordist.requests.single-record=on"]).WithTls();

    public bool NeedsSharedNetwork => true;

    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var auditor = new Auditor();
        var load = new OfferedLoad(cluster.Nodes, auditor.Audit);
        var on = await ClimbAsync(cluster, "on", load, cancellation);
        var failure = on.Ended is [_, ..] ? $"{Names.Of(on.Ended)} ended under load" : await KillInBurstAsync(cluster, load, auditor, on, cancellation);
        if (failure is not null)
            return Finding.Violated($"With admission control, {failure}.");
        var audit = await auditor.FinishAsync(load.Nodes, cloud: null, cancellation);
        cluster.Say("audit", audit.Judgement.Sentence);

        await cluster.RestartAllAsync(["actordist.admission.enabled=off"], cancellation);
        var off = await ClimbAsync(cluster, "off", new OfferedLoad(cluster.Nodes, audit: null), cancellation);
        cluster.Run.Measured(new RunTable(
            "Goodput in % of capacity",
            ["offered load in % of capacity", "admission control on", "admission control off"],
            [.. Steps.Distinct().Select(step => (string[])[$"{100 * step:0}", $"{100 * on.ShareAt(step):0}", $"{100 * off.ShareAt(step):0}"])])
        {
            IsPlotted = true,
        });

        // The overloaded nodes may need minutes for their backlog, and the run ends with a read through each node.
        await cluster.RestartAllAsync([], cancellation);
        return Judge(on, off).Given(audit);
    }

    private static Finding Judge(Climb on, Climb off)
    {
        var (with, without) = (on.ShareAt(Steps[^1]), off.ShareAt(Steps[^1]));
        var seen = $"At three times the capacity, goodput was {100 * with:0}% of it with admission control and {100 * without:0}% without.";
        return with < Enough ? Finding.Violated(seen)
            : !IsNormal(on.After) ? Finding.Violated($"With admission control, service was not normal {WindowSeconds} s after the burst.")
            : on.Windows[^1].Load.Rejected == 0 || without >= Enough ? Finding.Unknown($"The clients could not overload the nodes. {seen}")
            : Finding.Held(
                ("goodput in % with admission control", (long)Math.Round(100 * with)),
                ("goodput in % without", (long)Math.Round(100 * without)),
                ("p99 in ms with admission control", (long)on.MedianAt(Steps[^1], each => each.Load.P99Ms ?? 0))) with
            {
                Summary = seen,
            };
    }

    private static bool IsNormal(OfferedLoad.Window window) => window.Goodput >= 0.9 * window.Offered;

    private static async Task<Climb> ClimbAsync(ExperimentCluster cluster, string admission, OfferedLoad load, CancellationToken cancellation)
    {
        cluster.Run.Phase($"admission-{admission}");
        cluster.Say("warm-up", $"{WarmUpSeconds} s");
        await load.SaturateAsync(WarmUpSeconds, cancellation);
        var capacity = (await load.SaturateAsync(WindowSeconds, cancellation)).Goodput;
        if (capacity == 0)
            throw new ClusterException("The nodes executed no request.");
        cluster.Say("capacity", $"{capacity:0} requests/s");
        List<(OfferedLoad.Window, double)> windows = [];
        foreach (var step in Steps)
        {
            // The nodes still get faster as they compile, so the capacity is the best rate so far.
            var window = await OfferAsync(cluster, load, step * capacity, cancellation);
            capacity = Math.Max(capacity, window.Goodput);
            windows.Add((window, window.Goodput / capacity));
        }

        var after = await RecoverAsync(cluster, load, capacity, cancellation);
        return new Climb(capacity, windows, after, Ended(cluster.Nodes));
    }

    /// <returns>What went wrong, or null.</returns>
    private static async Task<string?> KillInBurstAsync(
        ExperimentCluster cluster, OfferedLoad load, Auditor auditor, Climb climb, CancellationToken cancellation)
    {
        cluster.Run.Phase("kill-during-burst");
        NodeProcess[] survivors = [.. cluster.Nodes.Skip(1)];
        var burst = BurstAsync();
        await Task.WhenAll([burst, .. Enumerable.Range(0, 16).Select(client => RetryUntilAsync(burst, client, survivors, auditor, cancellation))]);
        return Ended(survivors) is [_, ..] ended ? $"{Names.Of(ended)} ended after another node was killed"
            : IsNormal(await burst) ? null
            : $"service was not normal {WindowSeconds} s after a burst with a kill";

        async Task<OfferedLoad.Window> BurstAsync()
        {
            await OfferAsync(cluster, load, Steps[^1] * climb.Capacity, cancellation);
            load.Nodes = survivors;
            await Task.WhenAll(cluster.KillAsync(cluster.Nodes[0].Name, cancellation), OfferAsync(cluster, load, Steps[^1] * climb.Capacity, cancellation));
            await OfferAsync(cluster, load, Steps[^1] * climb.Capacity, cancellation);
            return await RecoverAsync(cluster, load, climb.Capacity, cancellation);
        }
    }

    /// <summary>A client that retries each request until it is executed, and has its group checked every time.</summary>
    private static async Task RetryUntilAsync(Task end, int client, NodeProcess[] nodes, Auditor auditor, CancellationToken cancellation)
    {
        var node = nodes[client % nodes.Length];
        for (var i = 0; !end.IsCompleted; i++)
        {
            var request = new ScalingRequest($"retried-{client}-{i}", $"retried/g{client}", 1);
            await auditor.SendAsync(request, () => SendAsync(request), () => node.Client, cancellation);
            await Task.Delay(200, cancellation);
        }

        async Task<OperationOutcome> SendAsync(ScalingRequest request) => await Polling.UntilAsync(
            async token => (await OfferedLoad.SubmitAsync(node, request, token)).Outcome == SubmitOutcome.Executed,
            ExperimentCluster.Patience,
            TimeSpan.FromMilliseconds(100),
            cancellation)
            ? OperationOutcome.Ok
            : OperationOutcome.Unknown;
    }

    /// <summary>Offers half the capacity for two windows, and returns the second.</summary>
    private static async Task<OfferedLoad.Window> RecoverAsync(ExperimentCluster cluster, OfferedLoad load, double capacity, CancellationToken cancellation)
    {
        await OfferAsync(cluster, load, capacity / 2, cancellation);
        var window = await OfferAsync(cluster, load, capacity / 2, cancellation);
        await load.DrainAsync(cancellation);
        return window;
    }

    private static async Task<OfferedLoad.Window> OfferAsync(ExperimentCluster cluster, OfferedLoad load, double rate, CancellationToken cancellation)
    {
        var window = await load.OfferAsync(rate, WindowSeconds, cancellation);
        var latency = window.P99Ms is { } ms ? $" (p99 {ms:0} ms)" : "";
        cluster.Say("offered", $"{window.Offered:0}/s: {window.Goodput:0}/s executed{latency}, {window.Rejected:0}/s rejected");
        return window;
    }

    private static string[] Ended(IEnumerable<NodeProcess> nodes) => [.. nodes.Where(node => node.State == NodeState.Ended).Select(node => node.Name)];

    private sealed record Climb(double Capacity, List<(OfferedLoad.Window Load, double Share)> Windows, OfferedLoad.Window After, string[] Ended)
    {
        public double ShareAt(double step) => MedianAt(step, each => each.Share);

        public double MedianAt(double step, Func<(OfferedLoad.Window Load, double Share), double> value)
        {
            var values = Windows.Where((_, i) => Steps[i] == step).Select(value).Order().ToList();
            return values[values.Count / 2];
        }
    }
}
