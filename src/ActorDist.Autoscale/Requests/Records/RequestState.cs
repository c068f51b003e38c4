namespace ActorDist.Autoscale.Requests.Records;

/// <summary>The durable state of a request ID. docs/internals/scaling-requests.md has the transitions.</summary>
internal enum RequestState
{
    /// <summary>The ID is unused.</summary>
    New,

    /// <summary>The ID is bound to a body and a group. The group's ledger knows whether it has decided.</summary>
    Claimed,

    /// <summary>The group applied the request. This is final.</summary>
    Executed,

    /// <summary>The group rejected the request. This is final.</summary>
    Rejected,

    /// <summary>The ID is not bound, but a group may have been scaled with it as the idempotency key.</summary>
    UsedAsKey,

    /// <summary>Like <see cref="Claimed"/>, but the group's decision is an idempotency record.</summary>
    Keyed,
}
