using System.Collections.Concurrent;
using ActorDist.NodeVerification.Simulation;
using ActorDist.NodeVerification.Simulation.Plans;

namespace ActorDist.Course.KillMatrix.Replicas;

/// <summary>The result of simulating one mutant.</summary>
/// <param name="Mutant">The mutant's name.</param>
/// <param name="Seeds">Seeds run.</param>
/// <param name="CaughtBy">The violated invariants. Empty if the mutant went undetected.</param>
internal sealed record ReplicaMutantResult(string Mutant, int Seeds, IReadOnlyList<Catch> CaughtBy)
{
    /// <summary>The number of seeds per parallel batch. Batches run until the mutant is caught.</summary>
    private const int Batch = 256;

    private const int MostBatches = 40;

    /// <summary>Simulates a mutant until it violates an invariant or the seeds run out. The result is deterministic.</summary>
    public static ReplicaMutantResult Hunt(BrokenReplica mutant, CancellationToken cancellation) => Hunt(mutant, MostBatches, cancellation);

    /// <summary>Simulates a mutant for at most the given number of batches.</summary>
    public static ReplicaMutantResult Hunt(BrokenReplica mutant, int batches, CancellationToken cancellation)
    {
        var caught = new SortedDictionary<string, Catch>(StringComparer.Ordinal);
        var seeds = 0;
        while (caught.Count == 0 && seeds < Batch * batches && !cancellation.IsCancellationRequested)
        {
            var results = new ConcurrentBag<RunResult>();
            Parallel.For(seeds + 1L, seeds + 1L + Batch, seed =>
                results.Add(SimulatedRun.Of(PlanGenerator.Generate(seed), mutant.Factory(), stopsAtViolation: false)));
            foreach (var result in results.OrderBy(result => result.Plan.Seed))
            {
                foreach (var violation in result.Violations)
                    caught.TryAdd(violation.Invariant, new Catch(violation.Invariant, violation.Name, result.Plan.Seed, violation.Detail));
            }

            seeds += Batch;
        }

        return new ReplicaMutantResult(mutant.Name, seeds, [.. caught.Values]);
    }
}
