using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Judgements;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>
/// Runs both stores through one partition. Registers give up availability in the minority, and the quorum store gives up linearizability.
/// </summary>
internal sealed class CapTheorem : IClusterExperiment
{
    /// <inheritdoc/>
    public string Name => "cap";

    /// <inheritdoc/>
    public string Claim =>
        "In a partition, registers stay linearizable but are unavailable in the minority. With small, sloppy quorums, "
        + "the quorum store stays available on both sides but is not linearizable.";

    /// <inheritdoc/>
    public string Explanation =>
        "The minority cannot learn of the majority's writes. A register refuses to answer without a majority. The quorum store "
        + "answers from the replicas that it can reach, so it returns stale values.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => TwoSides.Cluster;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var (registers, quorum) = await TwoSides.RunAsync(cluster, areMoving: false, cancellation);
        return Check(cluster.Run, registers, quorum);
    }

    /// <summary>Checks the claim on the histories of both stores. Their clients must have finished.</summary>
    public static Finding Check(RunRecorder run, StoreHistory registers, StoreHistory quorum)
    {
        var consistent = run.Judge(registers)[StoreChecking.Linearizable];
        var available = run.Judge(quorum)[StoreChecking.Linearizable];
        var (majority, minority) = (TwoSides.Answered(registers, TwoSides.Majority), TwoSides.Answered(registers, TwoSides.Minority));
        var (left, right) = (TwoSides.Answered(quorum, TwoSides.Majority), TwoSides.Answered(quorum, TwoSides.Minority));
        (string, long)[] counts =
        [
            ("operations on registers judged", consistent.Operations), ("operations on the quorum store judged", available.Operations),
            ("registers, answered to the majority in the partition", majority), ("registers, answered to the minority in the partition", minority),
            ("quorum store, answered to the majority in the partition", left), ("quorum store, answered to the minority in the partition", right),
        ];
        return consistent.Verdict == Verdict.Violated
            ? Finding.Violated($"The registers are not linearizable: {consistent.Sentence}", counts)
            : minority > 0 ? Finding.Violated($"The minority's registers answered {minority} operations in the partition", counts)
            : left > 0 && right == 0 ? Finding.Violated("The quorum store answered no operation in the minority", counts)
            : majority == 0 || left == 0 ? Finding.Unknown(
                "The majority answered no operation during the partition, so nothing was tested", counts)
            : consistent.Verdict == Verdict.Unknown ? Finding.Unknown($"Registers: {consistent.Sentence}", counts)
            : available.Verdict != Verdict.Violated ? Finding.Unknown($"Quorum store: {available.Sentence}", counts)
            : Finding.Held(counts) with
            {
                Summary = $"In the minority, registers answered {minority} operations and stayed linearizable. The quorum store answered {right} and did not.",
            };
    }
}
