namespace ActorDist.Course.KillMatrix.Replicas;

/// <summary>An invariant that a mutant violated.</summary>
/// <param name="Invariant">Its number.</param>
/// <param name="Name">The invariant's description.</param>
/// <param name="Seed">The first seed that violated it.</param>
/// <param name="Detail">The violation.</param>
internal sealed record Catch(string Invariant, string Name, long Seed, string Detail);
