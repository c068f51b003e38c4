using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests;

/// <summary>The in-process client for scaling requests, for non-actor code such as HTTP routes and hosted services.</summary>
internal interface IScalingRequests
{
    /// <summary>Submits a request to the node that owns its ID. Resubmitting an executed request returns the original result.</summary>
    Task<Reply> SubmitAsync(ScalingRequest request, CancellationToken cancellation);

    /// <summary>Looks up a request's outcome without executing it.</summary>
    Task<Reply> ShowAsync(string requestId, CancellationToken cancellation);
}
