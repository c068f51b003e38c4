using ActorDist.Cluster.Crdts;
using ActorDist.Node.Http;

namespace ActorDist.Node.Capabilities.Crdts;

/// <summary>Maps CRDT errors to HTTP status codes.</summary>
internal static class CrdtRefusals
{
    /// <summary>Runs a handler and translates its CRDT exceptions.</summary>
    /// <exception cref="RefusedRequestException">The operation was rejected or timed out.</exception>
    public static async Task AnsweredAsync(Func<Task> serve)
    {
        try
        {
            await serve();
        }
        catch (CrdtRefusedException refused)
        {
            throw new RefusedRequestException(
                refused.Reason switch
                {
                    CrdtRefusal.NotFound => StatusCodes.Status404NotFound,
                    CrdtRefusal.Conflict => StatusCodes.Status409Conflict,
                    CrdtRefusal.TooLarge => StatusCodes.Status413PayloadTooLarge,
                    _ => StatusCodes.Status400BadRequest,
                },
                refused.Message);
        }
        catch (CrdtUnansweredException unanswered)
        {
            throw new RefusedRequestException(StatusCodes.Status503ServiceUnavailable, unanswered.Message);
        }
    }
}
