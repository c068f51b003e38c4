namespace ActorDist.NodeVerification.Simulation.World;

/// <summary>Tags a request with its client and attempt number.</summary>
internal sealed record Attempted(int Client, int Attempt);
