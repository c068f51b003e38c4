using System.Text;

namespace ActorDist.Client;

/// <summary>Sends single attempts without retries, and returns transport errors as replies.</summary>
internal sealed class SingleRequests : IDisposable
{
    private static readonly HttpRequestOptionsKey<bool> IsWritten = new("ActorDist.IsWritten");

    private readonly HttpClient _http;
    private readonly Version? _version;

    /// <param name="connections">The connection settings.</param>
    /// <param name="version">The exact HTTP version to use with prior knowledge, or null for the default.</param>
    public SingleRequests(SocketsHttpHandler connections, Version? version = null)
    {
        // A redirect could leak the token to another host.
        connections.AllowAutoRedirect = false;
        connections.RequestHeaderEncodingSelector = MarkAsWritten;
        // Each call has its own deadline, so a timeout raised by .NET is always a connect timeout.
        _http = new HttpClient(connections) { Timeout = Timeout.InfiniteTimeSpan };
        _version = version;
    }

    /// <summary>Sends a request. The timeout covers the whole response.</summary>
    public async Task<Reply> SendAsync(HttpRequestMessage request, TimeSpan patience, CancellationToken cancellation) =>
        (await SendAsync(request, isStream: false, patience, cancellation)).Reply!;

    /// <summary>Opens a streaming response. The timeout ends once the headers of a successful response arrive.</summary>
    /// <returns>The open response on success, or else the error reply.</returns>
    public Task<(HttpResponseMessage? Stream, Reply? Reply)> OpenAsync(
        HttpRequestMessage request, TimeSpan patience, CancellationToken cancellation) =>
        SendAsync(request, isStream: true, patience, cancellation);

    /// <inheritdoc/>
    public void Dispose() => _http.Dispose();

    /// <summary>.NET calls this for each header once the request has a connection, and before it sends anything.</summary>
    private static Encoding? MarkAsWritten(string header, HttpRequestMessage request)
    {
        request.Options.Set(IsWritten, value: true);
        return null;
    }

    private static Reply TimedOut(HttpRequestMessage request, TimeSpan patience, OperationCanceledException error)
    {
        if (error.InnerException is TimeoutException connectTimeout)
            return Reply.Unsent(connectTimeout.Message);

        // Requests queue for a shared connection, and its connect timeout fails only the first of them.
        var hasHeaders = request.Content?.Headers.NonValidated.Count > 0;
        if (hasHeaders && !request.Options.TryGetValue(IsWritten, out _))
            return Reply.Unsent($"no connection within {patience.TotalSeconds:0.#} s");

        return Reply.Without(new TimeoutException($"no answer within {patience.TotalSeconds:0.#} s"));
    }

    private async Task<(HttpResponseMessage? Stream, Reply? Reply)> SendAsync(
        HttpRequestMessage request, bool isStream, TimeSpan patience, CancellationToken cancellation)
    {
        if (request.Method != HttpMethod.Get)
            request.Content ??= new ByteArrayContent([]);
        if (_version is not null)
        {
            request.Version = _version;
            request.VersionPolicy = HttpVersionPolicy.RequestVersionExact;
        }

        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(patience);
        try
        {
            var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, bound.Token);
            if (isStream && response.IsSuccessStatusCode)
                return (response, null);
            using (response)
                return (null, await Reply.OfAsync(response, bound.Token));
        }
        catch (OperationCanceledException e) when (!cancellation.IsCancellationRequested)
        {
            return (null, TimedOut(request, patience, e));
        }
        catch (Exception e) when (e is not OperationCanceledException && Reply.IsSilence(e))
        {
            return (null, Reply.Without(e));
        }
    }
}
