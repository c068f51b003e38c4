using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Nodes;

/// <summary>
/// Sends a benchmark's requests to one node through the core of <see cref="ClusterClient"/>, with its connections and idempotency keys.
/// It neither retries nor moves to another node, so that a measurement shows every failure and stays on the node that it names.
/// </summary>
/// <param name="node">The node's base URL.</param>
internal sealed class NodeConnection(Uri node) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);

    private readonly NodeRequests _requests = new(
        LabCredentials.Secure(new ClientOptions(node) { Timeout = Timeout, Patience = TimeSpan.Zero, DiscoversMembers = false }));

    /// <summary>Sends a change.</summary>
    /// <param name="call">The request.</param>
    /// <param name="seen">Inspects a successful response.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    public Task<EndpointReply> ChangeAsync(Call call, Action<Reply>? seen, CancellationToken cancellation) =>
        SendAsync(call, seen, isRead: false, cancellation);

    /// <summary>Sends a read.</summary>
    /// <param name="route">The path below the node's base.</param>
    /// <param name="seen">Inspects a response that has one or more values.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    public Task<EndpointReply> ReadAsync(string route, Action<Reply>? seen, CancellationToken cancellation) =>
        SendAsync(Call.Get(route), seen, isRead: true, cancellation);

    /// <summary>Closes the connections.</summary>
    public void Dispose() => _requests.Dispose();

    private static EndpointReply Of(Reply reply, bool isRead) => new(reply.Known(isRead), Error: $"{reply.Status}: {reply.Error}");

    private async Task<EndpointReply> SendAsync(Call call, Action<Reply>? seen, bool isRead, CancellationToken cancellation)
    {
        try
        {
            var reply = await _requests.SendAsync(call, cancellation);
            if (isRead && reply.Status == 404)
                return EndpointReply.Read(null);

            var hasSiblings = reply.Status == 300;
            if (!reply.IsDone && !hasSiblings)
                return Of(reply, isRead);

            seen?.Invoke(reply);
            return EndpointReply.Read(reply.Body);
        }
        catch (NotDoneException e)
        {
            return e.MayBeDone ? EndpointReply.Unknown(e.Message) : EndpointReply.Failed(e.Message);
        }
        catch (OperationCanceledException e)
        {
            return Of(Reply.Without(e), isRead);
        }
    }
}
