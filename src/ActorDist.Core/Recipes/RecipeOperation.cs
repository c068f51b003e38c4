namespace ActorDist.Core.Recipes;

/// <summary>A recipe operation. Each kind supports a subset and rejects the others.</summary>
public enum RecipeOperation : byte
{
    /// <summary>Reads the state.</summary>
    Get,

    /// <summary>Asks for the lock, for permits, or to lead.</summary>
    Acquire,

    /// <summary>Releases a grant or leaves the wait queue. In a partition, releases drained items.</summary>
    Release,

    /// <summary>Updates the leader's published value.</summary>
    Proclaim,

    /// <summary>Removes all grants and waits of an ended session.</summary>
    Evict,

    /// <summary>Joins a group, a double barrier or a partition.</summary>
    Join,

    /// <summary>Leaves a group, a double barrier or a partition.</summary>
    Leave,

    /// <summary>Adds to a counter.</summary>
    Add,

    /// <summary>Sets a counter, raises a barrier.</summary>
    Set,

    /// <summary>Lifts a barrier.</summary>
    Lift,

    /// <summary>Puts an item at the end of a queue, writes a fenced value.</summary>
    Put,

    /// <summary>Takes the first item.</summary>
    Take,

    /// <summary>Removes a delivered item that has been processed.</summary>
    Acknowledge,

    /// <summary>Returns a delivered item for redelivery, or makes it a dead letter at its limit.</summary>
    Reject,

    /// <summary>A dead letter goes back to the end of its queue.</summary>
    Requeue,

    /// <summary>A dead letter is thrown away.</summary>
    Drop,

    /// <summary>Takes an item from an owner that missed the drain deadline.</summary>
    Revoke,

    /// <summary>Begins a session.</summary>
    Open,

    /// <summary>Renews the leases of sessions.</summary>
    Renew,

    /// <summary>Ends a session at its client's request.</summary>
    Close,

    /// <summary>Ends a session whose lease ran out.</summary>
    Expire,

    /// <summary>Records that a session is about to use a recipe.</summary>
    Attach,

    /// <summary>Removes an ended session after it has been evicted from all recipes.</summary>
    Forget,
}
