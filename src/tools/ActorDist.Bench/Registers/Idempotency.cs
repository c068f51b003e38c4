namespace ActorDist.Bench.Registers;

/// <summary>Whether a write carries an idempotency key.</summary>
internal enum Idempotency
{
    /// <summary>As the system's own client does it: ActorDist's sends a key, and etcd's does not.</summary>
    Default,

    /// <summary>With a key. On etcd, the write becomes an <see cref="Etcd.IdempotentTxn"/>.</summary>
    Keyed,

    /// <summary>Without a key.</summary>
    Unkeyed,
}
