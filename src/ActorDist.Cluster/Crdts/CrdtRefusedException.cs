namespace ActorDist.Cluster.Crdts;

/// <summary>A CRDT request was rejected, and nothing was changed.</summary>
internal sealed class CrdtRefusedException(CrdtRefusal reason, string message) : Exception(message)
{
    /// <summary>The category of the error.</summary>
    public CrdtRefusal Reason => reason;

    /// <summary>Creates the error for any request to a deleted CRDT.</summary>
    internal static CrdtRefusedException Deleted(CrdtName name) =>
        new(CrdtRefusal.Conflict, $"{name} was deleted; a deleted name cannot be used for a {name.Type.Name} again");
}
