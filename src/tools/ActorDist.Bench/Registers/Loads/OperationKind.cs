namespace ActorDist.Bench.Registers.Loads;

/// <summary>The benchmarked register operations.</summary>
internal enum OperationKind
{
    /// <summary>Writes a new value to a uniformly random key.</summary>
    Put,

    /// <summary>Reads a uniformly random key linearizably.</summary>
    Get,

    /// <summary>Reads a uniformly random key from the member's local copy (etcd: serializable).</summary>
    StaleGet,

    /// <summary>Increments one shared key (etcd: a transaction retry loop).</summary>
    Increment,

    /// <summary>Sets the first key or reads it linearizably, either with the same probability.</summary>
    PutOrGetOfOne,

    /// <summary>Writes a new value to one shared key.</summary>
    PutOfOne,
}
