using System.Diagnostics;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Tls;

namespace ActorDist.Client;

/// <summary>Sends requests to the cluster, retrying on other nodes until one gives a definite response.</summary>
internal sealed class NodeRequests : IDisposable
{
    private const string TooOld = "the node does not support this request. Upgrade it";

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);

    /// <summary>The interval between refreshes of the member list.</summary>
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LookFor = TimeSpan.FromSeconds(1);

    private readonly ShardOwners _owners;
    private readonly SingleRequests _http;
    private readonly ClientOptions _options;
    private readonly GeneratedKeys _keys = new();
    private int _preferred;
    private IReadOnlyList<Uri> _nodes;
    private long _lookedAt;

    public NodeRequests(ClientOptions options)
    {
        if (options.Nodes.Count == 0)
            throw new ArgumentException("A client needs the address of at least one node.", nameof(options));
        (_options, _nodes, _owners) = (options, options.Nodes, new ShardOwners(options.Nodes));
        var connections = new SocketsHttpHandler
        {
            PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            // Connecting times out before the request does, so a request to a dead machine is known to be unsent.
            ConnectTimeout = options.Timeout > TimeSpan.Zero ? options.Timeout / 2 : Timeout.InfiniteTimeSpan,
        };
        if (options.Authority.Count > 0)
            connections.SslOptions = TrustAnchors.ClientOptions((_, certificate, chain, errors) => IsKnown(certificate, chain, errors));
        _http = new SingleRequests(connections);
    }

    /// <summary>How long a node may hold a long poll, so that it answers well within the request timeout.</summary>
    public long LongPollMilliseconds => _options.Timeout > TimeSpan.Zero ? (long)Math.Clamp(_options.Timeout.TotalMilliseconds / 2, 1, 5000) : 5000;

    /// <summary>The known nodes, starting with the one that answered last.</summary>
    public IReadOnlyList<Uri> InPreferredOrder()
    {
        var (nodes, first) = (Volatile.Read(ref _nodes), Volatile.Read(ref _preferred));
        return [.. nodes.Skip(first), .. nodes.Take(first)];
    }

    /// <summary>Posts to one node, once and without an idempotency key. A node that succeeds becomes the preferred one.</summary>
    public Task<Reply> PostOnceAsync(Uri node, string route, ReadOnlyMemory<byte> body, CancellationToken cancellation) =>
        SendOnceAsync(node, HttpMethod.Post, route, body, cancellation);

    /// <summary>Sends one attempt to one node. A node that succeeds becomes the preferred one.</summary>
    public async Task<Reply> SendOnceAsync(Uri node, HttpMethod method, string route, ReadOnlyMemory<byte> body, CancellationToken cancellation)
    {
        using var request = Request(method, new Uri(node, route));
        request.Content = body.IsEmpty ? null : new ReadOnlyMemoryContent(body);
        var reply = await _http.SendAsync(request, _options.Timeout, cancellation);
        if (reply.IsDone)
        {
            Prefer(node);
            await LookAroundAsync(node, cancellation);
        }

        return reply;
    }

    /// <summary>
    /// Sends a request with retries. Any method other than GET gets a generated idempotency key, so it takes effect at most once.
    /// </summary>
    /// <exception cref="NotDoneException">No node gave a definite response in time.</exception>
    public Task<Reply> SendAsync(
        HttpMethod method, string route, ReadOnlyMemory<byte>? body, CancellationToken cancellation, params (string Name, string? Value)[] headers) =>
        SendAsync(method, route, body, method == HttpMethod.Get ? Repetition.Asks : Repetition.Named, cancellation, headers);

    /// <summary>Sends a request with an explicit retry policy.</summary>
    /// <inheritdoc cref="SendAsync(HttpMethod, string, ReadOnlyMemory{byte}?, CancellationToken, ValueTuple{string, string}[])"/>
    public Task<Reply> SendAsync(
        HttpMethod method, string route, ReadOnlyMemory<byte>? body, Repetition repetition, CancellationToken cancellation, params (string Name, string? Value)[] headers) =>
        RetryAsync(method, route, body, repetition, requestId: null, headers, cancellation);

    /// <summary>Sends a scaling request with retries, first to its shard's owner. The request ID serves as the idempotency key.</summary>
    public Task<Reply> SubmitAsync(string requestId, ReadOnlyMemory<byte> body, CancellationToken cancellation) =>
        RetryAsync(HttpMethod.Put, $"v1/requests/{Uri.EscapeDataString(requestId)}", body, Repetition.Harmless, requestId, [], cancellation);

    private async Task<Reply> RetryAsync(
        HttpMethod method, string route, ReadOnlyMemory<byte>? body, Repetition repetition, string? requestId,
        (string Name, string? Value)[] headers, CancellationToken cancellation)
    {
        var epoch = _keys.EpochFor(_options.Patience);
        var (name, began) = (GeneratedKeys.Next(epoch), Stopwatch.GetTimestamp());
        var owner = requestId is null ? null : OwnerToTry(requestId);
        var (mayBeDone, node) = (false, owner ?? InPreferredOrder()[0]);
        RetrySchedule? retries = null;
        while (true)
        {
            using var request = Request(method, new Uri(node, route));
            if (body is { } content)
                request.Content = new ReadOnlyMemoryContent(content);
            if (repetition == Repetition.Named)
                request.Headers.Add("Idempotency-Key", name);
            foreach (var (header, value) in headers.Where(header => header.Value is not null))
                request.Headers.TryAddWithoutValidation(header, value);

            var followsHint = owner is not null && retries is null;
            var reply = await _http.SendAsync(request, _options.Timeout, cancellation);
            var hint = reply.Headers.GetValueOrDefault(ShardOwners.Header);
            if (requestId is not null)
                _owners.Learn(node, requestId, hint);
            if (repetition == Repetition.Named)
                _keys.Learn(reply, began);

            // Do not accept an older node's 422 as final. During a downgrade, it mistakes a retry with a short-lived key for a different
            // request.
            var isMisread = mayBeDone && epoch is not null && reply.Status == 422 && !reply.Headers.ContainsKey(GeneratedKeys.EpochHeader);
            var isTooOld = repetition == Repetition.AsksUpgradedNode && reply.Status == 404;
            // An address that gives no hint may be wrong, so the preferred node must confirm its rejection.
            var isUnconfirmed = followsHint && hint is null && !reply.IsDone;
            if (reply.Outcome == Outcome.Decided && !isMisread && !isTooOld && !isUnconfirmed)
            {
                // Other operations stay on their node, because local CRDT reads depend on it.
                if (!followsHint)
                    Prefer(node);
                if (reply.IsDone || reply.Status == 304)
                    await LookAroundAsync(node, cancellation);
                return reply;
            }

            if (isTooOld)
                await LookAroundAsync(node, cancellation);
            mayBeDone |= repetition is not (Repetition.Asks or Repetition.AsksUpgradedNode) && reply.Outcome == Outcome.Unknown;
            var (now, retryAfter) = (Stopwatch.GetElapsedTime(began), reply.RetryAfter);
            // The key may have been rejected because its epoch expired or the key limit was reached. Replacing it is safe only if no
            // attempt can have succeeded.
            if (repetition == Repetition.Named && !mayBeDone && _keys.EpochFor(_options.Patience) is { } current && current != epoch)
                (epoch, name, retryAfter) = (current, GeneratedKeys.Next(current), null);
            retries ??= new RetrySchedule(Random.Shared);
            retries.Failed(node, now, retryAfter);
            var (next, due) = retries.Next(InPreferredOrder());
            if ((mayBeDone && repetition == Repetition.Never) || due > _options.Patience || now + FirstPause > _options.Patience)
                throw new NotDoneException($"{node.Authority}: {(isTooOld ? TooOld : reply.Error)}", mayBeDone);
            if (due > now)
                await Task.Delay(due - now, cancellation);
            node = next;
        }
    }

    /// <summary>Streams server-sent events. If the connection ends, the stream resumes on the next node after the last event.</summary>
    /// <param name="route">The path, relative to a node's address.</param>
    /// <param name="after">The event ID to resume after, or null to start at the beginning.</param>
    /// <param name="cancellation">Stops the stream.</param>
    /// <exception cref="RefusedException">The node rejected the request.</exception>
    /// <exception cref="NotDoneException">No node responds.</exception>
    public async IAsyncEnumerable<SseItem<string>> StreamAsync(string route, string? after, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var (position, heardAt) = (after ?? "", Stopwatch.GetTimestamp());
        for (var attempt = 0; ; attempt++)
        {
            var nodes = Volatile.Read(ref _nodes);
            var node = nodes[(Volatile.Read(ref _preferred) + attempt) % nodes.Count];
            using var request = Request(HttpMethod.Get, new Uri(node, route));
            request.Headers.Add("Accept", "text/event-stream");
            if (position.Length > 0)
                request.Headers.TryAddWithoutValidation("Last-Event-ID", position);
            var (response, reply) = await _http.OpenAsync(request, _options.Timeout, cancellation);
            if (response is null)
            {
                if (reply!.Outcome == Outcome.Decided)
                    throw new RefusedException(reply.Status, reply.Error);
                if (Stopwatch.GetElapsedTime(heardAt) > _options.Patience)
                    throw new NotDoneException($"{node.Authority}: {reply.Error}", mayBeDone: false);
                await Task.Delay(FirstPause, cancellation);
                continue;
            }

            await LookAroundAsync(node, cancellation);
            using (response)
            {
                await foreach (var item in SseParser.Create(new IdleTimeoutStream(await response.Content.ReadAsStreamAsync(cancellation))).EnumerateAsync(cancellation))
                {
                    // Only complete events advance the position, so a truncated one is fetched again.
                    position = item.EventId ?? position;
                    yield return item;
                }
            }

            heardAt = Stopwatch.GetTimestamp();
            await Task.Delay(FirstPause, cancellation);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    /// <summary>Null if the preferred node is as good, or if a silent owner would leave no time for a second attempt.</summary>
    private Uri? OwnerToTry(string requestId)
    {
        if (_options.Timeout <= TimeSpan.Zero || _options.Patience / 2 < _options.Timeout)
            return null;
        if (_owners.Choose(requestId) is { } owner)
            return owner == InPreferredOrder()[0] ? null : owner;
        foreach (var node in _owners.TakeDueProbes(Environment.TickCount64))
            _ = ProbeAsync(node);
        return null;
    }

    /// <summary>Asks an address for its node's name. No request waits for this, because the address may be silent.</summary>
    private async Task ProbeAsync(Uri node)
    {
        using var request = Request(HttpMethod.Get, new Uri(node, "cluster/members"));
        var reply = await _http.SendAsync(request, ShardOwners.ProbeInterval, CancellationToken.None);
        var self = (reply.Json["members"] as JsonArray)?.OfType<JsonObject>()
            .FirstOrDefault(member => JsonNode.DeepEquals(member["node"], reply.Json["selfNode"]));
        if (self?["name"] is { } name)
            _owners.LearnName(node, name.ToString());
    }

    private void Prefer(Uri node) => Volatile.Write(ref _preferred, Math.Max(Volatile.Read(ref _nodes).ToList().IndexOf(node), 0));

    private HttpRequestMessage Request(HttpMethod method, Uri at)
    {
        var request = new HttpRequestMessage(method, at);
        if (_options.Token is { } token)
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        return request;
    }

    /// <summary>
    /// Periodically refreshes the member list from a node that has just responded. The configured addresses stay at the front.
    /// </summary>
    private async Task LookAroundAsync(Uri node, CancellationToken cancellation)
    {
        var (now, last) = (Environment.TickCount64, Interlocked.Read(ref _lookedAt));
        if ((last > 0 && now - last < LookEvery.TotalMilliseconds) || Interlocked.CompareExchange(ref _lookedAt, now, last) != last)
            return;
        using var request = Request(HttpMethod.Get, new Uri(node, "cluster/members"));
        // On failure, keep the current list until the next refresh.
        if ((await _http.SendAsync(request, LookFor, cancellation)).Json["members"] is not JsonArray members)
            return;
        var doors = members.Select(member => Uri.TryCreate($"{node.Scheme}://{member?["http"]}", UriKind.Absolute, out var door) ? door : null).OfType<Uri>();
        Volatile.Write(ref _nodes, [.. _options.Nodes.Concat(doors).DistinctBy(each => each.Authority, StringComparer.OrdinalIgnoreCase)]);
    }

    private bool IsKnown(X509Certificate? certificate, X509Chain? sent, SslPolicyErrors errors)
    {
        if (errors == SslPolicyErrors.None)
            return true;
        // The cluster CA can resolve only chain errors, not a host name mismatch.
        if (errors != SslPolicyErrors.RemoteCertificateChainErrors || certificate is not X509Certificate2 shown)
            return false;
        return TrustAnchors.Refusal(_options.Authority, shown, TrustAnchors.SentWith(sent)) is null;
    }
}
