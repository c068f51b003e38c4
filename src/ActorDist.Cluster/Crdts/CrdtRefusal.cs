namespace ActorDist.Cluster.Crdts;

/// <summary>The reason that a CRDT request was rejected. Nothing was changed.</summary>
internal enum CrdtRefusal
{
    /// <summary>The request is invalid: an argument is missing or wrong, or a position is out of range.</summary>
    Malformed,

    /// <summary>There is no such object or type.</summary>
    NotFound,

    /// <summary>The object is of another type, was deleted, or its state does not allow the change.</summary>
    Conflict,

    /// <summary>The object would be larger than its limit.</summary>
    TooLarge,
}
