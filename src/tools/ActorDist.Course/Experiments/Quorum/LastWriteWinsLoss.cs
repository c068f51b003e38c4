using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Quorum;

/// <summary>
/// Shows last-write-wins losing acknowledged writes: a node with a slow clock gives a later write an earlier timestamp. A bucket with
/// siblings keeps both writes.
/// </summary>
internal sealed class LastWriteWinsLoss : IClusterExperiment
{
    private const int Keys = 50;
    private const string Slow = "n2";
    private const string Skew = "-5s";

    /// <inheritdoc/>
    public string Name => "lww-loss";

    /// <inheritdoc/>
    public string Claim => "With one clock 5 s behind, last-write-wins loses newer acknowledged writes. Keeping siblings loses none.";

    /// <inheritdoc/>
    public string Explanation =>
        "The slow clock gives a later write an earlier timestamp, so the replicas discard it. Vector clocks use no time, and keep "
        + "both writes unless one has seen the other.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []).WithClockSkew(Slow, Skew);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        cluster.Say("clocks", $"{Slow} is skewed by {Skew}, while n1 and n3 are accurate");
        var control = await WriteAsync(cluster, "lww", "n3", cancellation);
        var (latest, lost) = await WriteAsync(cluster, "lww", Slow, cancellation);
        var (kept, missing) = await WriteAsync(cluster, "sets", Slow, cancellation);
        (string, long)[] counts =
        [
            ("acknowledged later, last write wins", latest), ("lost by last write wins", lost),
            ("acknowledged later, siblings", kept), ("lost by siblings", missing),
        ];
        return missing > 0 ? Finding.Violated($"{missing} acknowledged writes are missing from the siblings", counts)
            : control.Lost > 0 ? Finding.Violated($"last-write-wins lost {control.Lost} later writes even with accurate clocks", counts)
            : kept == 0 || latest == 0 || control.Acknowledged == 0 ? Finding.Unknown("no later write was acknowledged", counts)
            : lost == 0 ? Finding.Unknown("last-write-wins lost nothing", counts)
            : Finding.Held(counts);
    }

    /// <summary>Writes each key on n1 and then on a second node, and counts the lost second writes.</summary>
    private static async Task<(int Acknowledged, int Lost)> WriteAsync(
        ExperimentCluster cluster, string bucket, string second, CancellationToken cancellation)
    {
        var (acknowledged, lost) = (0, 0);
        for (var i = 0; i < Keys; i++)
        {
            var key = $"{bucket}/{second}-{i}";
            var first = await cluster.Client("n1").QuorumPutAsync(key, "first", new() { W = 2 }, context: null, cancellation);
            if (!first.IsDone)
                throw new ClusterException($"a put did not succeed: {first.Error}");
            // Accurate clocks order two writes only if they fall in different milliseconds.
            await Task.Delay(TimeSpan.FromMilliseconds(2), cancellation);
            if (!(await cluster.Client(second).QuorumPutAsync(key, "second", new() { W = 2 }, context: null, cancellation)).IsDone)
                continue;
            acknowledged++;
            var read = await cluster.Client("n3").QuorumGetAsync(key, new() { R = 2 }, cancellation);
            if (!read.IsAnswered)
                throw new ClusterException($"a get was not answered: {read.Error}");
            lost += read.Values.Contains("second", StringComparer.Ordinal) ? 0 : 1;
        }

        cluster.Say(bucket, $"{acknowledged} of {Keys} writes on {second} were acknowledged after the first, and {lost} of them were lost");
        return (acknowledged, lost);
    }
}
