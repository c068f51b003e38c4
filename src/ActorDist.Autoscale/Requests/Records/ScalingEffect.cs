namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// The recorded change of an executed request. It omits the executing node and the time, so that an old and a new owner record identical
/// effects during a failover and do not conflict.
/// </summary>
/// <param name="RequestId">The request ID.</param>
/// <param name="GroupId">The group, as given in the request.</param>
/// <param name="Change">The number of servers to add, or to remove if negative.</param>
internal sealed record ScalingEffect(string RequestId, string GroupId, int Change)
{
    /// <summary>The error for another request with this ID.</summary>
    internal string ConflictMessage =>
        $"Request {RequestId} already has another body: group {GroupId}, change {Change:+0;-0}. Use a new ID for a new request.";

    /// <summary>The effect of a request.</summary>
    public static ScalingEffect Of(ScalingRequest request) => new(request.RequestId, request.GroupId, request.Change);

    /// <summary>Whether the request has this effect's ID, group and change.</summary>
    public bool IsOf(ScalingRequest request) => this == Of(request);
}
