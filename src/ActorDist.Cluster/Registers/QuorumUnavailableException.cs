namespace ActorDist.Cluster.Registers;

/// <summary>Too few replicas answered in time.</summary>
internal sealed class QuorumUnavailableException(string message) : Exception(message);
