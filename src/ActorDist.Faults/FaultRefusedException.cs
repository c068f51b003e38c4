namespace ActorDist.Faults;

/// <summary>A fault request is invalid, and nothing was changed.</summary>
public sealed class FaultRefusedException(string message) : Exception(message);
