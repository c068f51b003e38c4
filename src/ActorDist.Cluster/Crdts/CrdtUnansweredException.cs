namespace ActorDist.Cluster.Crdts;

/// <summary>Too few replicas answered a read for its consistency level.</summary>
public sealed class CrdtUnansweredException(string message) : Exception(message);
