using ActorDist.Lab.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Staleness;

namespace ActorDist.Lab.Experiments.Stores;

/// <summary>
/// The option that etcd calls a serializable read: a node answers from its own copy, without a quorum. It is available on both sides of a
/// partition and as old as the partition, while linearizable reads of registers like it are refused to the minority.
/// </summary>
internal sealed class SerializableRead : IClusterExperiment
{
    /// <summary>By how much a value may be older than its node said: the news that it was current has travelled for so long at most.</summary>
    private static readonly TimeSpan Travel = TimeSpan.FromSeconds(1);

    /// <inheritdoc/>
    public string Name => "serializable-read";

    /// <inheritdoc/>
    public string Claim =>
        "A node that cannot reach a majority rejects linearizable reads. With ?read=stale it returns an outdated value and an upper bound "
        + "on its age.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ExperimentCluster.WhereNobodyLeaves(5, "actordist.registers.operation-timeout=800ms");

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var copies = new OwnCopies(cluster);
        var (linearizable, stale) = await TwoSides.RunAsync(
            cluster, ("linearizable-reads", new ConsensusRegisters(cluster)), ("stale-reads", copies), areMoving: false, cancellation);
        var fresh = cluster.Run.Judge(linearizable)[StoreJudging.Linearizable];
        var old = cluster.Run.Judge(stale)[StoreJudging.Linearizable];

        // A client stays at its node and asks one thing at a time, so its reads and what the node said of them are in one order.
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
