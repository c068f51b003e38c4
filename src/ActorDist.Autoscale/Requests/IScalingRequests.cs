using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests;

/// <summary>Scaling requests for code in the node's process that is not an actor: HTTP routes and hosted services.</summary>
public interface IScalingRequests
{
    /// <summary>Has a request executed by the owner of its ID; the same ID again gets the same answer.</summary>
    Task<Reply> SubmitAsync(ScalingRequest request, CancellationToken cancellation);

    /// <summary>What became of a request, as a quorum knows it.</summary>
    Task<Reply> ShowAsync(string requestId, CancellationToken cancellation);
}
