using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Quorum;

/// <summary>
/// A node misses puts while it is down, then serves stale values with r=1. If r + w exceeds n, every read includes an up-to-date replica.
/// </summary>
internal sealed class StaleRead : IClusterExperiment
{
    private const int Keys = 50;
    private const string Back = "n3";

    /// <inheritdoc/>
    public string Name => "stale-read";

    /// <inheritdoc/>
    public string Claim => "A get with r=1 on another node can miss acknowledged puts. With n=3, r=2 and w=2 it misses none.";

    /// <inheritdoc/>
    public string Explanation =>
        "With r=1, the only replica that is asked may be the one that missed the put. If r + w exceeds n, every get asks at least "
        + "one replica that has stored the put.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, ["actordist.quorum.exchange-every=1h"]);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        for (var i = 0; i < Keys; i++)
            await DoneAsync(cluster.Client("n1").QuorumPutAsync(Key(i), "old", new() { W = 3 }, context: null, cancellation));
        cluster.Say("put", $"{Keys} objects, 'old', on all three replicas");
        await cluster.KillAsync(Back, cancellation);
        for (var i = 0; i < Keys; i++)
        {
            var seen = await cluster.Client("n1").QuorumGetAsync(Key(i), new() { R = 2 }, cancellation);
            await DoneAsync(
                cluster.Client("n1").QuorumPutAsync(Key(i), "new", new() { W = 2, Sloppy = false }, seen.Context, cancellation));
        }

        cluster.Say("put", "'new' to each object, acknowledged by n1 and n2 (w=2)");
        await cluster.StartAsync(Back, cancellation);

        var (stale, missed) = (0, 0);
        for (var i = 0; i < Keys; i++)
        {
            // Read each key only once, because read repair fixes the stale copy.
            if (i % 2 == 0)
                stale += await SeesOldAsync(cluster, i, new() { R = 1, Sloppy = false }, cancellation) ? 1 : 0;
            else
                missed += await SeesOldAsync(cluster, i, new() { R = 2, Sloppy = false }, cancellation) ? 1 : 0;
        }

        cluster.Say("got", $"at {Back} with r=1: {stale} of {Keys / 2} are 'old', missing acknowledged puts");
        cluster.Say("got", $"at {Back} with r=2: {missed} of {Keys / 2} are 'old'");
        (string, long)[] counts = [("stale with r=1", stale), ("stale with r=2", missed), ("read each", Keys / 2)];
        if (missed > 0)
            return Finding.Violated($"{missed} gets with r + w > n missed an acknowledged put", counts);
        if (stale == 0)
            return Finding.Unknown("no get with r=1 was stale, because an up-to-date replica answered each time", counts);

        var summary = $"{Back} missed writes while it was down. With r=1 it then returned the old value for {stale} of {Keys / 2} keys. "
            + "With r=2 it never did, because each read also asked an up-to-date replica.";
        return Finding.Held(counts) with { Summary = summary };
    }

    private static string Key(int i) => $"stale/{i}";

    private static async Task DoneAsync(Task<QuorumWrite> put)
    {
        if (await put is { IsDone: false } write)
            throw new ClusterException($"a put did not succeed: {write.Error}");
    }

    private static async Task<bool> SeesOldAsync(
        ExperimentCluster cluster, int key, QuorumSettings settings, CancellationToken cancellation)
    {
        var read = await cluster.Client(Back).QuorumGetAsync(Key(key), settings, cancellation);
        return read.IsAnswered
            ? !read.Values.Contains("new", StringComparer.Ordinal)
            : throw new ClusterException($"a get was not answered: {read.Error}");
    }
}
