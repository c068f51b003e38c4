using System.Globalization;
using ActorDist.Client;
using ActorDist.Core.Clocks;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Clocks;

/// <summary>
/// Runs one read-then-write client per node, randomly interleaved. Steps run one at a time, so the exact happens-before order is known.
/// </summary>
internal sealed class CausalWriters(ExperimentCluster cluster, Random random)
{
    private static readonly QuorumSettings Strict = new() { R = 2, W = 2, Sloppy = false };

    /// <summary>The number of values returned as siblings of a write that should have replaced them.</summary>
    public int NotReplaced { get; private set; }

    /// <summary>Writes one object the given number of times.</summary>
    /// <returns>The writes in order.</returns>
    /// <exception cref="ClusterException">A get or put failed.</exception>
    public async Task<IReadOnlyList<CausalWrite>> WriteAsync(string name, int writes, CancellationToken cancellation)
    {
        var done = new List<CausalWrite>(writes);
        var seen = new Dictionary<string, QuorumRead>(StringComparer.Ordinal);
        while (done.Count < writes)
        {
            var node = cluster.Nodes[random.Next(cluster.Nodes.Count)].Name;
            if (!seen.Remove(node, out var read))
            {
                seen.Add(node, await ReadAsync(node, $"sets/{name}", Strict, cancellation));
                continue;
            }

            var past = new HashSet<int>();
            var shown = read.Values.Select(value => int.Parse(value, CultureInfo.InvariantCulture)).ToList();
            NotReplaced += shown.Count(value => shown.Exists(other => done[other].Past.Contains(value)));
            foreach (var value in shown)
            {
                past.Add(value);
                past.UnionWith(done[value].Past);
            }

            var number = done.Count.ToString(CultureInfo.InvariantCulture);
            var write = await cluster.Client(node).QuorumPutAsync($"sets/{name}", number, Strict, read.Context, cancellation);
            if (!write.IsDone || write.Dot is null)
                throw new ClusterException($"a put did not succeed: {write.Error}");
            done.Add(new CausalWrite(
                node, past, write.Dot, new EventClock(read.Clock), await StampAsync(node, $"{name}-{number}", cancellation)));
        }

        return done;
    }

    /// <summary>Samples a node's last-write-wins clock by writing a fresh object there and reading its timestamp.</summary>
    private async Task<HybridTimestamp> StampAsync(string node, string name, CancellationToken cancellation)
    {
        var write = await cluster.Client(node).QuorumPutAsync(
            $"lww/{name}", "now", new() { W = 1, Sloppy = false }, context: null, cancellation);
        if (!write.IsDone)
            throw new ClusterException($"a put did not succeed: {write.Error}");
        var read = await ReadAsync(node, $"lww/{name}", new() { R = 1, Sloppy = false }, cancellation);
        var parts = (read.WrittenAt ?? throw new ClusterException($"lww/{name} has no timestamp")).Split('+');
        return new HybridTimestamp(
            long.Parse(parts[0], CultureInfo.InvariantCulture), ushort.Parse(parts[1], CultureInfo.InvariantCulture));
    }

    private async Task<QuorumRead> ReadAsync(string node, string key, QuorumSettings settings, CancellationToken cancellation)
    {
        var read = await cluster.Client(node).QuorumGetAsync(key, settings, cancellation);
        return read.IsAnswered ? read : throw new ClusterException($"a get was not answered: {read.Error}");
    }
}
