using ActorDist.Lab.Simulation.World;

namespace ActorDist.Lab.KillMatrix.Replicas;

/// <summary>A deliberately broken variant.</summary>
/// <param name="Name">The name of the defect.</param>
/// <param name="Factory">Creates the replica factory for one run.</param>
internal sealed record BrokenReplica(string Name, Func<ReplicaFactory> Factory);
