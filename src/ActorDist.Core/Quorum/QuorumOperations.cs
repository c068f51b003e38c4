namespace ActorDist.Core.Quorum;

/// <summary>Classifies operations. Every switch over them names each one, so that a new operation cannot run as a put.</summary>
internal static class QuorumOperations
{
    public static bool IsWrite(this QuorumOperation operation) => operation switch
    {
        QuorumOperation.Get => false,
        QuorumOperation.Put or QuorumOperation.Delete => true,
        _ => throw operation.Unhandled(),
    };

    /// <summary>The error for the last arm of a switch.</summary>
    public static ArgumentOutOfRangeException Unhandled(this QuorumOperation operation) =>
        new(nameof(operation), operation, "This quorum operation is not handled here.");
}
