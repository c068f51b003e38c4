using ActorDist.Client;

namespace ActorDist.Harness.Clients;

/// <summary>An HTTP client for a node's transactions. It reports each as ok, failed or unknown.</summary>
internal sealed class TransactionHttpClient(Uri node, TimeSpan patience)
{
    private readonly Uri _at = new(node, "v1/transactions");

    /// <summary>Runs one transaction.</summary>
    /// <exception cref="HttpRequestException">The node rejected the request as malformed.</exception>
    public async Task<TransactionReply> SendAsync(TransactionAsk ask, CancellationToken cancellation)
    {
        var reply = await NodeHttp.SendAsync(HttpMethod.Post, _at, NodeHttp.Json(ask), patience, cancellation);
        if (reply.Outcome == Outcome.Decided && reply.Demand(_at, 409, 412, 413, 422).IsDone)
        {
            var done = reply.Read<DoneBody>(_at);
            return new TransactionReply(reply.Known(), done.Succeeded, done.Responses) { Timestamp = done.Timestamp };
        }

        return new TransactionReply(reply.Known(ask.OnlyReads), Succeeded: false, []) { Error = reply.Error, IsOutdated = reply.Status == 412 };
    }

    private sealed record DoneBody(bool Succeeded, IReadOnlyList<FoundRegister> Responses, long? Timestamp = null);
}
