namespace Carts;

/// <summary>Classic mistakes. The setting <c>Mistake</c> switches one on, and <c>lab test</c> finds each.</summary>
public enum Mistake
{
    None,

    /// <summary>The cart replies first, and persists afterwards.</summary>
    ReplyBeforePersist,

    /// <summary>The cart never persists.</summary>
    MemoryOnly,

    /// <summary>The journal is Akka's default, which is in memory.</summary>
    InMemoryJournal,

    /// <summary>The cart adds an item again if a client retries.</summary>
    NoDeduplication,

    /// <summary>The cart recognizes a retry only until it restarts.</summary>
    ForgetfulDeduplication,

    /// <summary>The route tells the cart, and answers without waiting for it.</summary>
    FireAndForget,

    /// <summary>The route takes a timeout for a success.</summary>
    SwallowedTimeout,

    /// <summary>The cart acknowledges an item although the journal has failed to store it.</summary>
    SwallowedPersistFailure,

    /// <summary>The carts are in DistributedData, and a write is acknowledged before another node has it.</summary>
    LocalWrite,

    /// <summary>Each node caches a cart for a second.</summary>
    StaleRead,

    /// <summary>Each node downs the members that it cannot reach, so both sides of a partition go on.</summary>
    SplitBrain,

    /// <summary>The serializer writes the event, but cannot read it back.</summary>
    BrokenSerializer,

    /// <summary>The persistence ID contains the node's port, so a cart that moves starts empty.</summary>
    NodeInPersistenceId,

    /// <summary>A snapshot is taken before the last event is applied.</summary>
    EarlySnapshot,

    /// <summary>A snapshot holds the cart's own list, which keeps changing until the store has serialized it.</summary>
    MutableSnapshot,

    /// <summary>The shard comes from <c>string.GetHashCode()</c>, which differs between processes. A cart then runs twice.</summary>
    UnstableShardId,
}
