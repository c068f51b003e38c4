using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Quorum;

/// <summary>
/// Replaces three of five machines, one at a time. Some objects lose all three original primaries and survive only through handoff.
/// </summary>
internal sealed class MachinesReplaced : IClusterExperiment
{
    private const int Objects = 100;
    private const int Nodes = 5;
    private static readonly string[] Lost = ["n3", "n4", "n5"];

    /// <inheritdoc/>
    public string Name => "machines-replaced";

    /// <inheritdoc/>
    public string Claim => "The quorum store loses no acknowledged write when three of five machines are replaced, one at a time.";

    /// <inheritdoc/>
    public string Explanation =>
        "When the replica set changes, each object is handed to its new primaries before the old ones leave.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(Nodes, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var atRisk = 0;
        for (var i = 0; i < Objects; i++)
        {
            var put = await cluster.Client("n1").QuorumPutAsync(
                Key(i), "kept", new() { W = 3, Sloppy = false }, context: null, cancellation);
            if (!put.IsDone)
                throw new ClusterException("the objects could not be written");
            atRisk += (await cluster.Client("n1").PlacementAsync(Key(i), cancellation)).Primaries.All(Lost.Contains) ? 1 : 0;
        }

        cluster.Say("written", $"{Objects} objects, {atRisk} of them to {Names.Of(Lost)} only");
        foreach (var name in Lost)
        {
            await cluster.KillAsync(name, cancellation);
            cluster.Node(name).WipeDisk();
            await cluster.StartAsync(name, cancellation);
            await cluster.Faults.TakeInAsync(name, cancellation);
            cluster.Say("replaced", $"{name}, on an empty disk");
        }

        var missing = 0;
        for (var i = 0; i < Objects; i++)
        {
            QuorumRead? read = null;
            await ExperimentCluster.UntilAsync(
                async token => (read = await cluster.Client("n1").QuorumGetAsync(Key(i), new() { R = 2 }, token)).IsAnswered,
                $"{Key(i)} is read", cancellation);
            missing += read!.Values is ["kept"] ? 0 : 1;
        }

        (string, long)[] counts = [("objects", Objects), ("with all primaries replaced", atRisk), ("lost", missing)];
        return missing > 0 ? Finding.Violated($"{missing} of {Objects} acknowledged objects were lost", counts)
            : atRisk == 0 ? Finding.Unknown("no object had all of its primaries replaced", counts)
            : Finding.Held(counts);
    }

    private static string Key(int i) => $"machines/{i}";
}
