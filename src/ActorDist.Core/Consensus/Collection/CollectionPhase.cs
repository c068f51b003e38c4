namespace ActorDist.Core.Consensus.Collection;

/// <summary>The phase of a tombstone collection.</summary>
internal enum CollectionPhase
{
    /// <summary>No collection has been requested on this replica.</summary>
    Idle,

    /// <summary>Every replica accepts each tombstone under one ballot.</summary>
    Confirming,

    /// <summary>Every replica raises the floor.</summary>
    RaisingFloor,

    /// <summary>Every replica has been told to drop the tombstones.</summary>
    Done,

    /// <summary>A replica was unreachable or the configuration changed. Nothing was removed.</summary>
    GaveUp,
}
