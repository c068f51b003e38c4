namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>The ways to send an operation or to ask about it.</summary>
internal enum GroupRoute
{
    /// <summary>Otter's API, with an idempotency key.</summary>
    Command,

    /// <summary><c>PUT /v1/requests/ID</c>.</summary>
    Request,

    /// <summary><c>GET /v1/requests/ID</c>.</summary>
    Lookup,
}
