using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>
/// An HTTP client that rotates among the nodes. It records requests with idempotency keys, so that a test can resend them.
/// </summary>
internal sealed class KeyedDoor(IReadOnlyList<NodeProcess> nodes) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { RequestHeaderEncodingSelector = static (_, _) => Encoding.Latin1 }) { Timeout = RealCluster.Deadline };
    private readonly List<(Func<Task<Answer>> Send, Answer First)> _sent = [];
    private int _turn;

    /// <summary>The Quorum-Context header of the last answer.</summary>
    public string? LastContext { get; private set; }

    public void Dispose() => _http.Dispose();

    /// <summary>Sends a request. The key is encoded as Latin-1, so each character is one byte. A POST without one declines it.</summary>
    public async Task<Answer> SendAsync(string method, string route, string? body = null, string? key = null, string? context = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), new Uri(nodes[Interlocked.Increment(ref _turn) % nodes.Count].Spec.Http, route));
        request.Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json");
        if (key is not null)
            request.Headers.TryAddWithoutValidation("Idempotency-Key", key);
        if (context is not null)
            request.Headers.Add("Quorum-Context", context);
        using var response = await _http.SendAsync(NodeHttp.DeclineKey(request), TestContext.Current.CancellationToken);
        LastContext = response.Headers.TryGetValues("Quorum-Context", out var contexts) ? contexts.Single() : null;
        return new Answer($"{method} {route}", (int)response.StatusCode, await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    /// <summary>Sends a write with a new idempotency key, asserts success, and records it for resending.</summary>
    public async Task<Answer> OnceAsync(string method, string route, string? body = null)
    {
        var key = $"{Guid.NewGuid()}";
        var first = await SendAsync(method, route, body, key);
        Assert.True(first.Status < 300, first.ToString());
        _sent.Add((() => SendAsync(method, route, body, key), first));
        return first;
    }

    /// <summary>Resends every recorded request, and asserts that it gets its first response.</summary>
    public async Task AllAreAnsweredTheSameAsync()
    {
        foreach (var (send, first) in _sent)
            Assert.Equal(first, await send());
    }

    /// <summary>A request and its response.</summary>
    public sealed record Answer(string Request, int Status, string Body)
    {
        public JsonNode Json() => JsonNode.Parse(Body)!;
    }
}
