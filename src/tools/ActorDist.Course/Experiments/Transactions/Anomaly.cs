using ActorDist.Core.Transactions;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>Runs one interleaving at each isolation level. The anomaly must occur at exactly the levels that allow it.</summary>
/// <param name="name">Its name on the command line.</param>
/// <param name="claim">Describes the anomaly and the levels that allow it.</param>
/// <param name="first">The strongest level that allows it.</param>
/// <param name="last">The weakest that does.</param>
/// <param name="play">Runs the interleaving. Returns whether the anomaly occurred, or null if inconclusive.</param>
internal sealed class Anomaly(string name, string claim, Isolation first, Isolation last, Func<Interleaving, CancellationToken, Task<bool?>> play) : IIsolationExperiment
{
    /// <inheritdoc/>
    public string Name => name;

    /// <inheritdoc/>
    public string Claim => claim;

    /// <inheritdoc/>
    public string Explanation =>
        "Each weaker level leaves out a check of the stronger ones. The run forces the interleaving that this check would stop, so "
        + "the anomaly appears only at the levels without it.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []);

    /// <inheritdoc/>
    public bool TakesMoreNodes => true;

    /// <summary>The levels to test.</summary>
    private IReadOnlyList<Isolation> Levels { get; init; } = Enum.GetValues<Isolation>();

    /// <inheritdoc/>
    public IExperiment At(Isolation level) => new Anomaly(name, claim, first, last, play) { Levels = [level] };

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        var found = new List<PlayedAnomaly>();
        foreach (var level in Levels)
        {
            cluster.Run.Phase(level.Name());
            found.Add(await PlayAsync(cluster, level, cancellation));
        }

        return PlayedAnomaly.Find(found, [.. found.Select(each => (each.Level.Name(), each.IsFound is true ? 1L : 0))]);
    }

    /// <summary>Runs the interleaving at one level and records its steps as a table.</summary>
    public async Task<PlayedAnomaly> PlayAsync(ExperimentCluster cluster, Isolation level, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var interleaving = new Interleaving(cluster, $"{name}-{level.Name()}", level);
        var played = new PlayedAnomaly(name, level, level >= first && level <= last, await play(interleaving, cancellation));
        cluster.Run.Measured(interleaving.Draw($"{played}"));
        return played;
    }
}
