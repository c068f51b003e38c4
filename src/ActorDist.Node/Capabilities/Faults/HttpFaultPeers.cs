using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorDist.Cluster.Faults.Control;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Processes;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Tls;
using ActorDist.Core;
using ActorDist.Faults;
using ActorDist.Node.Configuration;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;

namespace ActorDist.Node.Capabilities.Faults;

/// <summary>Controls the faults of other nodes through their HTTP API.</summary>
internal sealed class HttpFaultPeers : IFaultPeers, IDisposable
{
    private readonly HttpClient _http;
    private readonly AccessTokens _tokens;
    private readonly TimeSpan _timeout;

    /// <param name="tokens">The HTTP tokens.</param>
    /// <param name="timeout">It is sent as a deadline, so that a paused node does not apply the request later.</param>
    /// <param name="certificate">This node's certificate, whose CA verifies the peers. Null without TLS.</param>
    public HttpFaultPeers(AccessTokens tokens, TimeSpan timeout, NodeCertificate? certificate)
    {
        _tokens = tokens;
        _timeout = timeout;
        var handler = new SocketsHttpHandler { UseProxy = false };
        if (certificate is not null)
            handler.SslOptions = TrustAnchors.ClientOptions(PeerCertificates.HttpsCheck(certificate));
        _http = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <inheritdoc/>
    public Task ApplyAsync(NodeDescription node, IReadOnlyList<LinkFault> faults, CancellationToken cancellation) => AskAsync(
        HttpMethod.Post, node, FaultRoutes.NodeRoute, FaultJson.RulesBody.Of(faults), NodeJsonContext.Default.RulesBody, cancellation);

    /// <inheritdoc/>
    public Task HealAsync(NodeDescription node, CancellationToken cancellation) =>
        AskAsync(HttpMethod.Delete, node, FaultRoutes.NodeRoute, content: null, cancellation);

    /// <inheritdoc/>
    public Task SkewAsync(NodeDescription node, TimeSpan skew, CancellationToken cancellation) => AskAsync(
        HttpMethod.Put,
        node,
        FaultRoutes.NodeClockRoute,
        new FaultJson.NodeClockBody(DurationText.Format(skew)),
        NodeJsonContext.Default.NodeClockBody,
        cancellation);

    /// <inheritdoc/>
    public Task BreakAsync(NodeDescription node, ProcessFault fault, CancellationToken cancellation) => AskAsync(
        HttpMethod.Post,
        node,
        FaultRoutes.NodeProcessRoute,
        new FaultJson.NodeProcessBody(fault.Name, fault is ProcessFault.Pause pause ? DurationText.Format(pause.Time) : null),
        NodeJsonContext.Default.NodeProcessBody,
        cancellation);

    /// <inheritdoc/>
    public Task<NodeFaultStatus> StatusAsync(NodeDescription node, CancellationToken cancellation) =>
        AskAsync(HttpMethod.Get, node, FaultRoutes.NodeRoute, content: null, cancellation);

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    private Task<NodeFaultStatus> AskAsync<T>(
        HttpMethod method, NodeDescription node, string route, T body, JsonTypeInfo<T> type, CancellationToken cancellation) =>
        AskAsync(method, node, route, JsonContent.Create(body, type), cancellation);

    private async Task<NodeFaultStatus> AskAsync(
        HttpMethod method, NodeDescription node, string route, HttpContent? content, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(method, new Uri(node.HttpAddress, route)) { Content = content };
        if (!_tokens.IsEmpty)
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", _tokens.Own);
        request.Headers.Add(FaultRoutes.BeforeHeader, $"{(DateTimeOffset.UtcNow + _timeout).ToUnixTimeMilliseconds()}");
        try
        {
            using var response = await _http.SendAsync(request, cancellation);
            if (!response.IsSuccessStatusCode)
            {
                var error = await response.Content.ReadFromJsonAsync(NodeJsonContext.Default.ErrorBody, cancellation);
                throw new FaultRefusedException($"{node.Http} refused ({(int)response.StatusCode}): {error?.Error}");
            }

            var status = await response.Content.ReadFromJsonAsync(NodeJsonContext.Default.NodeFaultStatus, cancellation)
                ?? throw new JsonException("null");
            return string.Equals(status.Node, node.Name, StringComparison.Ordinal)
                ? status
                : throw new FaultRefusedException($"{status.Node}, not {node.Name}, answers at {node.Http}");
        }
        catch (JsonException e)
        {
            throw new HttpRequestException($"{node.Http} did not answer in the expected form: {e.Message}", e);
        }
        catch (SocketException e)
        {
            // .NET throws a bare SocketException if the connection closes while it is being established.
            throw new HttpRequestException(HttpRequestError.ConnectionError, $"{node.Http} closed the connection: {e.Message}", e);
        }
    }
}
