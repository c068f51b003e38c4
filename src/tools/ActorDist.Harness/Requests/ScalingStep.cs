namespace ActorDist.Harness.Requests;

/// <summary>One scaling request and its observed outcome.</summary>
/// <param name="Key">The idempotency key.</param>
/// <param name="Change">The number of servers to add, or to remove if negative.</param>
internal sealed record ScalingStep(string Key, int Change)
{
    /// <summary>Whether some node acknowledged it.</summary>
    public bool IsAcknowledged { get; init; }

    /// <summary>Whether the group reached the requested size. The next step waits for this.</summary>
    public bool IsConverged { get; init; }

    /// <summary>The error, if a node rejected the request.</summary>
    public string? Refusal { get; init; }
}
