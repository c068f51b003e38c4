using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Staleness;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>
/// Shows what etcd calls a serializable read: a node answers from its own copy, without a quorum. In a minority, these reads stay available
/// but grow stale, while linearizable reads fail.
/// </summary>
internal sealed class SerializableRead : IClusterExperiment
{
    /// <summary>The tolerance for an understated age. It covers the delay of the message that confirmed the value as current.</summary>
    private static readonly TimeSpan Travel = TimeSpan.FromSeconds(1);

    /// <inheritdoc/>
    public string Name => "serializable-read";

    /// <inheritdoc/>
    public string Claim =>
        "A node that cannot reach a majority rejects linearizable reads. With ?read=stale it returns an outdated value and an upper bound "
        + "on its age.";

    /// <inheritdoc/>
    public string Explanation =>
        "A linearizable read must ask a majority, because a newer write may exist elsewhere. A stale read uses only the node's own "
        + "copy.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(5, "actordist.registers.operation-timeout=800ms");

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var copies = new OwnCopies(cluster);
        var (linearizable, stale) = await TwoSides.RunAsync(
            cluster, ("linearizable-reads", new ConsensusRegisters(cluster)), ("stale-reads", copies), areMoving: false, cancellation);
        var fresh = cluster.Run.Judge(linearizable)[StoreChecking.Linearizable];
        var old = cluster.Run.Judge(stale)[StoreChecking.Linearizable];

        // Each client is sequential and uses one node, so its reads line up with that node's reported ages.
        var reads = new StalenessMeter().Measure(stale.Operations()).Reads.ToLookup(read => read.Process % stale.Clients);
        var ages = cluster.Nodes.Select((node, client) => NodeAges.Of(node.Name, reads[client], copies.AgesSaidBy(node.Name))).ToList();
        cluster.Run.Measured(new RunTable(
            "Measured and reported age of ?read=stale results", NodeAges.Columns, [.. ages.Select(each => each.Cells)]));

        var (refused, answered) = (TwoSides.Answered(linearizable, TwoSides.Minority), TwoSides.Answered(stale, TwoSides.Minority));
        var written = TwoSides.Answered(linearizable, TwoSides.Majority);
        var understated = ages.MaxBy(each => each.Understated)!;
        (string, long)[] counts =
        [
            ("linearizable, answered to the majority in the partition", written), ("linearizable, answered to the minority in the partition", refused),
            ("with stale reads, answered to the minority in the partition", answered), ("stale answers", ages.Sum(each => each.Stale)),
            ("most versions behind", ages.Max(each => each.Versions)), ("oldest in ms", (long)ages.Max(each => each.Oldest).TotalMilliseconds),
            ("most ms that a value was older than its node said", (long)understated.Understated.TotalMilliseconds),
        ];
        return fresh.Verdict == Verdict.Violated ? Finding.Violated($"with linearizable reads: {fresh.Sentence}", counts)
            : refused > 0 ? Finding.Violated($"the minority answered {refused} linearizable operations during the partition", counts)
            : answered == 0 ? Finding.Violated("the minority answered no stale read in the partition", counts)
            : understated.Understated > Travel ? Finding.Violated(
                $"{understated.Node} returned a value that was {understated.Understated.TotalMilliseconds:0} ms older than it reported",
                counts)
            : written == 0 ? Finding.Unknown("the majority answered no operation during the partition, so nothing was tested", counts)
            : fresh.Verdict == Verdict.Unknown ? Finding.Unknown($"with linearizable reads: {fresh.Sentence}", counts)
            : old.Verdict != Verdict.Violated ? Finding.Unknown($"with stale reads: {old.Sentence}", counts)
            : ages.Sum(each => each.Stale) == 0 ? Finding.Unknown("no read was provably stale", counts)
            : ages.TrueForAll(each => each.Stale == 0 || each.Unsaid == each.Reads) ? Finding.Violated("no stale read reported its age", counts)
            : Finding.Held(counts);
    }
}
