namespace ActorDist.Core.Quorum;

/// <summary>An operation on the quorum store.</summary>
public enum QuorumOperation
{
    /// <summary>Reads the values and their context.</summary>
    Get,

    /// <summary>Replaces the values covered by the context. Without a context, it replaces nothing.</summary>
    Put,

    /// <summary>Deletes the values covered by the context, which is required.</summary>
    Delete,
}
