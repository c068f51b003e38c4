using ActorDist.Core.Transactions;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>Tabulates which anomalies occur at each isolation level.</summary>
internal sealed class IsolationTable(IReadOnlyList<Anomaly> anomalies) : IIsolationExperiment
{
    /// <inheritdoc/>
    public string Name => "isolation-levels";

    /// <inheritdoc/>
    public string Claim => "Each isolation level shows exactly the anomalies that it allows.";

    /// <inheritdoc/>
    public string Explanation =>
        "Each weaker level leaves out a check of the stronger ones. Each anomaly is an interleaving that one of those checks would "
        + "stop.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => anomalies[0].Cluster;

    /// <inheritdoc/>
    public bool TakesMoreNodes => true;

    private IReadOnlyList<Isolation> Levels { get; init; } = Enum.GetValues<Isolation>();

    /// <inheritdoc/>
    public IExperiment At(Isolation level) => new IsolationTable(anomalies) { Levels = [level] };

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var played = new List<PlayedAnomaly>();
        foreach (var level in Levels)
        {
            cluster.Run.Phase(level.Name());
            foreach (var anomaly in anomalies)
                played.Add(await anomaly.PlayAsync(cluster, level, cancellation));
        }

        cluster.Run.Measured(new RunTable(
            "Anomalies by isolation level",
            ["", .. anomalies.Select(anomaly => anomaly.Name)],
            [.. played.GroupBy(each => each.Level).Select(row => (string[])
                [row.Key.Name(), .. row.Select(each => each.IsFound switch { true => "found", false => "", _ => "not shown" })])]));
        return PlayedAnomaly.Find(played, ("played", played.Count), ("found", played.Count(each => each.IsFound is true)));
    }
}
