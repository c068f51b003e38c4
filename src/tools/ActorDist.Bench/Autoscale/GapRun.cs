using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Autoscale;

/// <summary>
/// Measures the failover of a group's owner: kills it, immediately requests a server through the survivors, and reads the creation time
/// from the cloud's ledger.
/// </summary>
internal static class GapRun
{
    private const int Most = 1000;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Attempt = TimeSpan.FromSeconds(1);

    /// <summary>Measures one kill; the node is started again before it returns.</summary>
    /// <exception cref="ClusterException">The owner was not found, or the failover timed out.</exception>
    public static async Task<GapRow> MeasureAsync(AutoscaleCluster cluster, int kill, IProgress<string> progress, CancellationToken cancellation)
    {
        progress.Report($"kill {kill}");
        await ClusterControl.WaitUntilUpAsync(cluster.Nodes, progress, cancellation);
        var before = await OwnedAsync(cluster, cancellation);
        var group = (await cluster.CreateAsync(1, Most, [1], progress, cancellation))[0];
        NodeProcess? owner = null;
        await cluster.ExecuteAsync([group], 1, cancellation);
        await cluster.CreatedAsync(group, 1, cancellation);
        await Polling.UntilAsync(
            async token =>
            {
                var after = await OwnedAsync(cluster, token);
                owner = cluster.Nodes.FirstOrDefault(node => after.GetValueOrDefault(node.Name) > before.GetValueOrDefault(node.Name));
                return owner is not null;
            },
            Patience,
            Interval,
            cancellation);
        if (owner is null)
            throw new ClusterException($"{group.Name} has no owner.");

        // Measure a baseline before killing the owner.
        var askedAt = DateTimeOffset.UtcNow;
        await cluster.ExecuteAsync([group], 1, cancellation);
        var usual = await cluster.CreatedAsync(group, 2, cancellation) - askedAt;

        var killedAt = DateTimeOffset.UtcNow;
        await owner.KillAsync(cancellation);
        var survivors = cluster.Nodes.Where(node => node != owner).ToArray();
        var acknowledged = await AcknowledgedAsync(survivors, group, $"{Guid.NewGuid():N}", cancellation) - killedAt;
        var gap = await cluster.CreatedAsync(group, 3, cancellation) - killedAt;
        await cluster.Control.StartAsync(owner.Name, progress, cancellation);
        return new GapRow(usual.TotalSeconds, acknowledged.TotalSeconds, gap.TotalSeconds);
    }

    private static async Task<Dictionary<string, int>> OwnedAsync(AutoscaleCluster cluster, CancellationToken cancellation) =>
        (await cluster.Nodes.First(node => node.State == NodeState.Running).Client.ConvergersAsync(cancellation)).Regions
            .ToDictionary(region => region.Name, region => region.Shards.Sum(shard => shard.Entities), StringComparer.Ordinal);

    private static async Task<DateTimeOffset> AcknowledgedAsync(
        NodeProcess[] survivors, GroupHandle group, string key, CancellationToken cancellation)
    {
        var turn = 0;
        var acknowledged = await Polling.UntilAsync(
            async token => (await AutoscaleCluster.Client(survivors[turn++ % survivors.Length], group).ExecuteAsync(group, 1, key, Attempt, token)).Outcome
                == SubmitOutcome.Executed,
            Patience,
            Interval,
            cancellation);
        return acknowledged ? DateTimeOffset.UtcNow : throw new ClusterException(
            $"No node acknowledged a request to {group.Name} after the kill.");
    }
}

/// <summary>The timings of one owner failover.</summary>
/// <param name="UsualSeconds">The baseline time from a request to the server's creation, without a failure.</param>
/// <param name="AcknowledgedSeconds">The time from the kill until a survivor acknowledged a request.</param>
/// <param name="GapSeconds">The time from the kill until the new owner created the server.</param>
internal sealed record GapRow(double UsualSeconds, double AcknowledgedSeconds, double GapSeconds);
