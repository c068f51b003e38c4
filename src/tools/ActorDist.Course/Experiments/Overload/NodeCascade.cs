using System.Diagnostics;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Requests;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Overload;

/// <summary><see cref="Cascade"/> on real nodes: the same rising load with admission control on, and then off.</summary>
internal sealed class NodeCascade : IClusterExperiment
{
    private const int WindowSeconds = 5, LeastWarmUps = 4, MostWarmUps = 8;

    private static double Highest => LoadRampResult.Steps[^1];

    public string Name => "cascade";

    public string Claim => "Without admission control, overloaded nodes finish almost nothing in time. With it, they reject the excess and keep serving.";

    public string Explanation =>
        "In a long queue, requests time out before they are finished, so their work is wasted. Admission control rejects a request "
        + "before the node spends work on it.";

    public ClusterSpec Cluster => ClusterSpec.Of(3, "production", freePorts: true, []).WithTls();

    public bool NeedsSharedNetwork => true;

    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var auditor = new Auditor();
        using var load = new OfferedLoad(cluster.Nodes, auditor.Audit);
        var on = await ClimbAsync(cluster, "on", load, cancellation);
        if (Ended(cluster.Nodes) is [_, ..] ended)
            return Finding.Violated($"With admission control, {Names.Of(ended)} ended under load.");

        var killProblem = await KillInBurstAsync(cluster, load, auditor, on, cancellation);
        if (Ended(load.Nodes) is [_, ..] followers)
            return Finding.Violated($"With admission control, {Names.Of(followers)} ended after another node was killed.");

        var audit = await auditor.FinishAsync(load.Nodes, cloud: null, cancellation);
        cluster.Say("audit", audit.Judgement.Sentence);

        await cluster.RestartAllAsync(["actordist.admission.enabled=off"], cancellation);
        using var unaudited = new OfferedLoad(cluster.Nodes, audit: null);
        var off = await ClimbAsync(cluster, "off", unaudited, cancellation);
        cluster.Run.Measured(new RunTable(
            "Goodput in % of capacity",
            ["offered load in % of capacity", "admission control on", "admission control off"],
            [.. LoadRampResult.Steps.Distinct().Select(step => (string[])[$"{100 * step:0}", $"{100 * on.ShareAt(step):0}", $"{100 * off.ShareAt(step):0}"])])
        {
            IsPlotted = true,
        });

        // Restart the nodes to drop their backlog, which could take minutes and would block the final read through each node.
        await cluster.RestartAllAsync(["actordist.admission.enabled=on"], cancellation);
        return CascadeVerdict.Of(on, off, killProblem).Given(audit);
    }

    private static async Task<LoadRampResult> ClimbAsync(ExperimentCluster cluster, string admission, OfferedLoad load, CancellationToken cancellation)
    {
        cluster.Run.Phase($"admission-{admission}");
        var capacity = await WarmUpAsync(cluster, load, cancellation);
        var before = ResidentMiB(cluster);
        List<OfferedLoad.Window> windows = [];
        foreach (var step in LoadRampResult.Steps)
        {
            windows.Add(await OfferAsync(cluster, load, step * capacity, cancellation));
            capacity = Math.Max(capacity, windows[^1].Goodput);
        }

        var memory = (before, ResidentMiB(cluster));
        var after = await RecoverAsync(cluster, load, capacity, cancellation);
        // Measure the capacity again and keep the higher value, because an underestimate would make the goodput look too good.
        capacity = Math.Max(capacity, (await load.SaturateAsync(WindowSeconds, cancellation)).Goodput);
        cluster.Say("capacity", $"{capacity:0} requests/s");
        return new LoadRampResult(capacity, windows, after, memory);
    }

    /// <summary>Saturates the nodes until compilation no longer makes them faster, and returns their best rate.</summary>
    private static async Task<double> WarmUpAsync(ExperimentCluster cluster, OfferedLoad load, CancellationToken cancellation)
    {
        List<double> rates = [];
        while (rates.Count < LeastWarmUps || (rates.Count < MostWarmUps && rates[^1] > 1.05 * rates[..^1].Max()))
        {
            rates.Add((await load.SaturateAsync(2 * WindowSeconds, cancellation)).Goodput);
            cluster.Say("warm-up", $"{rates[^1]:0} requests/s");
        }

        return rates.Max() > 0 ? rates.Max() : throw new ClusterException("The nodes executed no request.");
    }

    private static long ResidentMiB(ExperimentCluster cluster) => cluster.Nodes.Where(node => node.State != NodeState.Ended).Select(node =>
    {
        using var process = Process.GetProcessById(node.Identity!.Value.Pid);
        return process.WorkingSet64 >> 20;
    }).DefaultIfEmpty().Max();

    /// <returns>What went wrong, or null.</returns>
    private static async Task<string?> KillInBurstAsync(
        ExperimentCluster cluster, OfferedLoad load, Auditor auditor, LoadRampResult climb, CancellationToken cancellation)
    {
        cluster.Run.Phase("kill-during-burst");
        NodeProcess[] survivors = [.. cluster.Nodes.Skip(1)];
        var burst = BurstAsync();
        await Task.WhenAll([burst, .. Enumerable.Range(0, 16).Select(client => RetryUntilAsync(burst, client, survivors, load, auditor, cancellation))]);
        return await burst;

        async Task<string?> BurstAsync()
        {
            await OfferAsync(cluster, load, Highest * climb.Capacity, cancellation);
            load.Nodes = survivors;
            await Task.WhenAll(cluster.KillAsync(cluster.Nodes[0].Name, cancellation), OfferAsync(cluster, load, Highest * climb.Capacity, cancellation));
            await OfferAsync(cluster, load, Highest * climb.Capacity, cancellation);
            var ready = Task.WhenAll(survivors.Select(node => node.Client.IsReadyAsync(cancellation)));
            var last = await OfferAsync(cluster, load, Highest * climb.Capacity, cancellation);
            var after = await RecoverAsync(cluster, load, climb.Capacity, cancellation);
            if ((await ready).Contains(value: false))
                return "a survivor was not ready during a burst with a kill";

            if (last.Goodput < CascadeVerdict.Collapsed * climb.Capacity)
                return $"the survivors of a kill executed only {last.Goodput:0} requests/s";

            return after.IsNormal ? null : $"service was not normal {WindowSeconds} s after a burst with a kill";
        }
    }

    /// <summary>A client that retries each request until it is executed, and has its group checked every time.</summary>
    private static async Task RetryUntilAsync(Task end, int client, NodeProcess[] nodes, OfferedLoad load, Auditor auditor, CancellationToken cancellation)
    {
        var node = nodes[client % nodes.Length];
        for (var i = 0; !end.IsCompleted; i++)
        {
            var request = new ScalingRequest($"retried-{client}-{i}", $"retried/g{client}", 1);
            await auditor.SendAsync(request, () => SendAsync(request), () => node.Client, cancellation);
            await Task.Delay(200, cancellation);
        }

        async Task<OperationOutcome> SendAsync(ScalingRequest request) => await Polling.UntilAsync(
            async _ => await load.SubmitAsync(node, request) == OperationOutcome.Ok,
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
}
