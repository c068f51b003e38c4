namespace ActorDist.Core.Consensus;

/// <summary>A replica's ID and its node's name, such as <c>n1</c>.</summary>
public readonly record struct Member(ReplicaId Id, string Name);
