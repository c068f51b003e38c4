using System.Diagnostics;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;

namespace ActorDist.Bench.Autoscale;

/// <summary>
/// Closed-loop clients execute policies with fresh idempotency keys. Convergence is off, so this measures only the decision, which a
/// majority persists before the 202.
/// </summary>
internal static class ExecuteRun
{
    private const int Half = 500;

    /// <summary>
    /// Groups start at half their maximum and move by one, which keeps them away from the limits at which a policy does nothing.
    /// </summary>
    private static readonly int[] Changes = [1, -1, Half];

    public static async Task<ExecuteRow> MeasureAsync(
        AutoscaleCluster cluster, int groups, int clients, TimeSpan warmUp, TimeSpan window, IProgress<string> progress, CancellationToken cancellation)
    {
        var handles = await cluster.CreateAsync(groups, Half + Half, Changes, progress, cancellation);
        await cluster.ExecuteAsync(handles, Half, cancellation);
        progress.Report("measuring");
        NodeConnection[] nodes = [.. cluster.Nodes.Select(node => new NodeConnection(node.Spec.Http))];
        try
        {
            var from = Stopwatch.GetTimestamp() + (long)(warmUp.TotalSeconds * Stopwatch.Frequency);
            var to = from + (long)(window.TotalSeconds * Stopwatch.Frequency);
            var meters = await Task.WhenAll(Enumerable.Range(0, clients).Select(client => Task.Run(
                () => WorkAsync(nodes, handles, client, from, to, cancellation), cancellation)));
            var sum = new LoadMeter(from, to);
            foreach (var meter in meters)
                sum.Add(meter);
            return new ExecuteRow(
                groups, clients, sum.InWindow / window.TotalSeconds, sum.LatencyMilliseconds(50), sum.LatencyMilliseconds(99),
                sum.Failed + sum.Unknown, sum.FirstError);
        }
        finally
        {
            foreach (var node in nodes)
                node.Dispose();
        }
    }

    private static async Task<LoadMeter> WorkAsync(
        NodeConnection[] nodes, IReadOnlyList<GroupHandle> groups, int client, long from, long to, CancellationToken cancellation)
    {
        var meter = new LoadMeter(from, to);
        var (node, turn) = (nodes[client % nodes.Length], client);
        // Two up, two down. Groups are visited in rotation, so strict alternation would make every other group only grow.
        var step = 0;
        for (var began = Stopwatch.GetTimestamp(); began < to; began = Stopwatch.GetTimestamp())
        {
            var group = groups[(int)((uint)(turn += 7) % groups.Count)];
            var request = new Call(
                HttpMethod.Post, $"v1.0/{group.Tenant}/groups/{group.Id}/policies/{group.Policies[step++ / 2 % 2 == 0 ? 1 : -1]}/execute");
            var reply = await node.ChangeAsync(request, seen: null, cancellation);
            meter.Record(began, Stopwatch.GetTimestamp(), reply);
        }

        return meter;
    }
}

/// <summary>Policy execution throughput and latency.</summary>
/// <param name="Groups">The number of groups.</param>
/// <param name="Clients">The number of concurrent clients.</param>
/// <param name="ExecutesPerSecond">202 replies per second in the window.</param>
/// <param name="P50Ms">The median latency.</param>
/// <param name="P99Ms">The 99th percentile latency.</param>
/// <param name="Failed">Requests with another reply or none.</param>
/// <param name="FirstError">The first error.</param>
internal sealed record ExecuteRow(
    int Groups, int Clients, double ExecutesPerSecond, double? P50Ms, double? P99Ms, long Failed, string? FirstError);
