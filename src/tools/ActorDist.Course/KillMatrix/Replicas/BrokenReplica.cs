using ActorDist.NodeVerification.Simulation.World;

namespace ActorDist.Course.KillMatrix.Replicas;

/// <summary>A deliberately broken variant.</summary>
/// <param name="Name">The name of the defect.</param>
/// <param name="Factory">Creates the replica factory for one run.</param>
internal sealed record BrokenReplica(string Name, Func<ReplicaFactory> Factory);
