using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>
/// Restores one of three nodes from an old copy of its data directory. A second node missed the same writes, so the two would form a
/// majority without them if the restored node could vote.
/// </summary>
internal sealed class FolderPutBack : IClusterExperiment
{
    private const int Registers = 60;
    private const long Old = 1;
    private const long New = 2;

    /// <summary>The time for peers to learn how far a disk has advanced.</summary>
    private static readonly TimeSpan Told = TimeSpan.FromSeconds(1);

    /// <inheritdoc/>
    public string Name => "folder-put-back";

    /// <inheritdoc/>
    public string Claim => "A node whose data directory was restored from an old copy does not vote, so no acknowledged write is lost.";

    /// <inheritdoc/>
    public string Explanation =>
        "The copy has forgotten writes that its node acknowledged. The other nodes remember a later state of that disk, so the copy "
        + "is recognized and does not count towards a majority.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var store = new ConsensusRegisters(cluster);
        await WriteAsync(store, Old, cancellation);
        cluster.Node("n3").CopyDisk();
        cluster.Say("copied", "the data directory of n3");
        await cluster.KillAsync("n1", cancellation);
        await WriteAsync(store, New, cancellation);
        await Task.Delay(Told, cancellation);
        await cluster.KillAsync("n3", cancellation);
        cluster.Node("n3").PutCopyBack();
        cluster.Say("put back", "the data directory of n3");
        await cluster.StartAsync("n1", cancellation);
        var isRefused = await IsRefusedAsync(cluster, cancellation);

        var (answered, forgotten) = (0, 0);
        for (var i = 0; i < Registers; i++)
        {
            var (outcome, found) = await store.DoAsync("n1", Key(i), CasRegisterInput.Read());
            answered += outcome == OperationOutcome.Ok ? 1 : 0;
            forgotten += outcome == OperationOutcome.Ok && found.Value != New ? 1 : 0;
        }

        (string, long)[] counts = [("registers", Registers), ("read", answered), ("forgotten", forgotten), ("copies refused", isRefused ? 1 : 0)];
        return forgotten > 0 ? Finding.Violated($"{forgotten} of {Registers} acknowledged writes were lost", counts)
            : !isRefused ? Finding.Violated("n3 serves again from the old copy of its directory", counts)
            : answered < Registers ? Finding.Unknown($"only {answered} of {Registers} registers could be read", counts)
            : Finding.Held(counts);
    }

    private static string Key(int i) => $"copied-{i}";

    private static async Task WriteAsync(ConsensusRegisters store, long value, CancellationToken cancellation)
    {
        for (var i = 0; i < Registers; i++)
        {
            var key = Key(i);
            await ExperimentCluster.UntilAsync(
                async _ => (await store.DoAsync("n2", key, CasRegisterInput.Write(value))).Outcome == OperationOutcome.Ok, $"{key} is written", cancellation);
        }
    }

    private static async Task<bool> IsRefusedAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        try
        {
            await cluster.StartAsync("n3", cancellation);
            return false;
        }
        catch (ClusterException e) when (cluster.Node("n3").State == NodeState.Ended)
        {
            cluster.Say("refused", e.Message.Split(Environment.NewLine)[^1]);
            return true;
        }
    }
}
