namespace ActorDist.Cluster.Membership.Joining;

/// <summary>Requests that the node leave and restart within the same process. The message gives the reason.</summary>
internal sealed class StartAgainException(string message) : Exception(message);
