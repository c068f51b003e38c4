using System.Diagnostics;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Autoscale;

/// <summary>
/// Measures the idle cost of many converged one-server groups, and the latency of adding a server, also right after a node is killed.
/// </summary>
internal static class FleetRun
{
    /// <summary>The number of groups to scale after the kill, enough to include some that the dead node owned.</summary>
    private const int AskedAfterKill = 20;

    private const int MostServers = 1000;
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    /// <summary>Runs the benchmark, leaving one node dead.</summary>
    /// <exception cref="ClusterException">A server was not created in time.</exception>
    public static async Task<FleetRow> MeasureAsync(AutoscaleCluster cluster, int groups, TimeSpan window, IProgress<string> progress, CancellationToken cancellation)
    {
        var handles = await cluster.CreateAsync(groups, MostServers, [1], progress, cancellation);
        progress.Report("asking for a server each");
        await cluster.ExecuteAsync(handles, 1, cancellation);
        if (!await Polling.UntilAsync(async token => (await cluster.Cloud.TotalsAsync(token)).Servers >= groups, Patience, Between, cancellation))
            throw new ClusterException($"The cloud did not have {groups:N0} servers after {Patience.TotalMinutes:0} minutes.");

        progress.Report("at rest");
        var (cpu, calls, clock) = (Cpu(cluster), (await cluster.Cloud.TotalsAsync(cancellation)).Calls, Stopwatch.StartNew());
        await Task.Delay(window, cancellation);
        var cores = (Cpu(cluster) - cpu) / clock.Elapsed;
        var callsPerSecond = ((await cluster.Cloud.TotalsAsync(cancellation)).Calls - calls) / clock.Elapsed.TotalSeconds;

        progress.Report("one request after the other");
        var servers = handles.ToDictionary(group => group, _ => 1);
        List<double> waits = [];
        using var pace = new PeriodicTimer(Between);
        for (clock.Restart(); clock.Elapsed < window && await pace.WaitForNextTickAsync(cancellation);)
            waits.Add(await GrowAsync(handles[Random.Shared.Next(groups)], DateTimeOffset.UtcNow));
        waits.Sort();
        var memory = cluster.Nodes.Max(node => node.Identity?.ResidentMebibytes ?? 0);

        progress.Report("a node is killed");
        var killedAt = DateTimeOffset.UtcNow;
        await cluster.Nodes[^1].KillAsync(cancellation);
        var afterKill = await Task.WhenAll(handles.Shuffle().Take(AskedAfterKill).Select(group => GrowAsync(group, killedAt)));
        return new FleetRow(groups, cores, callsPerSecond, memory, waits[waits.Count / 2], waits[^1], afterKill.Max());

        async Task<double> GrowAsync(GroupHandle group, DateTimeOffset since)
        {
            var number = ++servers[group];
            await cluster.ExecuteAsync([group], 1, cancellation);
            return (await cluster.CreatedAsync(group, number, cancellation) - since).TotalSeconds;
        }
    }

    private static TimeSpan Cpu(AutoscaleCluster cluster) => cluster.Nodes.Aggregate(TimeSpan.Zero, (sum, node) => sum + MemberCpu.Of(node.Name, node.Identity!.Value.Pid));
}

/// <summary>A fleet of groups.</summary>
/// <param name="Groups">How many groups, of one server each.</param>
/// <param name="Cores">CPU cores used by all nodes while idle.</param>
/// <param name="CallsPerSecond">The cloud's call rate while idle.</param>
/// <param name="NodeMebibytes">The largest resident memory of any node.</param>
/// <param name="P50Seconds">From a request until the cloud had created the server: the median.</param>
/// <param name="MaxSeconds">The maximum of that time.</param>
/// <param name="AfterKillSeconds">From a kill until the cloud had created the servers of all groups that were asked right then.</param>
internal sealed record FleetRow(int Groups, double Cores, double CallsPerSecond, double NodeMebibytes, double P50Seconds, double MaxSeconds, double AfterKillSeconds);
