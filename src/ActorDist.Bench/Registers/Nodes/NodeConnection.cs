using System.Net;
using ActorDist.Client;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Nodes;

/// <summary>A single prior-knowledge HTTP/2 connection to a node, used by all benchmarks.</summary>
/// <param name="node">The node's HTTP/2 base URL.</param>
internal sealed class NodeConnection(Uri node) : IDisposable
{
    private readonly HttpMessageInvoker _http = new(EndpointConnection.Handler());

    /// <summary>A request for a path below the node's base.</summary>
    public HttpRequestMessage Request(HttpMethod method, string path, HttpContent? content = null) => new(method, new Uri(node, path))
    {
        Version = HttpVersion.Version20,
        VersionPolicy = HttpVersionPolicy.RequestVersionExact,
        Content = content,
    };

    /// <summary>Sends a change.</summary>
    /// <param name="request">The request; disposed of here.</param>
    /// <param name="seen">Inspects a successful response.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    public Task<EndpointReply> ChangeAsync(HttpRequestMessage request, Action<HttpResponseMessage>? seen, CancellationToken cancellation) =>
        SendAsync(request, seen, isRead: false, cancellation);

    /// <summary>Sends a read.</summary>
    /// <param name="request">The request; disposed of here.</param>
    /// <param name="seen">Inspects a response that has one or more values.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    public Task<EndpointReply> ReadAsync(HttpRequestMessage request, Action<HttpResponseMessage>? seen, CancellationToken cancellation) =>
        SendAsync(request, seen, isRead: true, cancellation);

    /// <summary>Closes the connection.</summary>
    public void Dispose() => _http.Dispose();

    private async Task<EndpointReply> SendAsync(HttpRequestMessage request, Action<HttpResponseMessage>? seen, bool isRead, CancellationToken cancellation)
    {
        try
        {
            using var sent = request;
            using var response = await _http.SendAsync(LabCredentials.Authorize(request), cancellation);
            if (isRead && response.StatusCode == HttpStatusCode.NotFound)
                return EndpointReply.Read(null);
            if (!response.IsSuccessStatusCode && response.StatusCode != HttpStatusCode.MultipleChoices)
                return Of(await Reply.OfAsync(response, cancellation), isRead);
            var body = await response.Content.ReadAsByteArrayAsync(cancellation);
            seen?.Invoke(response);
            return EndpointReply.Read(body);
        }
        catch (Exception e) when (Reply.IsSilence(e))
        {
            return Of(Reply.Without(e), isRead);
        }
    }

    private static EndpointReply Of(Reply reply, bool isRead) => new(reply.Known(isRead), Error: $"{reply.Status}: {reply.Error}");
}
