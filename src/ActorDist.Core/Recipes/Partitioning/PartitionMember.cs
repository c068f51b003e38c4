namespace ActorDist.Core.Recipes.Partitioning;

/// <summary>A member that can own items.</summary>
/// <param name="Session">Its session. Its items are reassigned when the session ends.</param>
/// <param name="Name">A unique name.</param>
internal sealed record PartitionMember(string Session, string Name);
