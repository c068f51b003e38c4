using ActorDist.Course.KillMatrix.Replicas;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;

namespace ActorDist.Course.KillMatrix;

/// <summary>A broken register replica that the seeded simulation's invariants must catch.</summary>
internal sealed class ReplicaMutant(BrokenReplica replica) : IMutant
{
    /// <summary>The command that runs the simulation.</summary>
    public const string Simulation = "simulate";

    public string Name => replica.Name;

    public string World => Worlds.Simulated;

    public IReadOnlyList<string> Catchers => [Simulation];

    public async Task<(Verdict Verdict, string? Reason)> MeetAsync(string catcher, CancellationToken cancellation)
    {
        var hunt = await Task.Run(() => ReplicaMutantResult.Hunt(replica, cancellation), CancellationToken.None);
        cancellation.ThrowIfCancellationRequested();
        return hunt.CaughtBy.Count > 0
            ? (Verdict.Violated, string.Join("; ", hunt.CaughtBy.Select(caught => $"{caught.Invariant} {caught.Name}, seed {caught.Seed}")))
            : (Verdict.Held, $"{hunt.Seeds} seeds violated no invariant");
    }
}
