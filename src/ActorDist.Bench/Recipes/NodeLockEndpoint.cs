using System.Net;
using ActorDist.Bench.Registers;
using ActorDist.Client;
using ActorDist.Testbed.Clients;

namespace ActorDist.Bench.Recipes;

/// <summary>A lock client of one ActorDist node over HTTP/2. The node renews its session while it waits.</summary>
internal sealed class NodeLockEndpoint : ILockEndpoint
{
    private const int WaitMs = 30_000;
    private static readonly TimeSpan Lease = TimeSpan.FromMinutes(10);
    private readonly SingleRequests _http = new(EndpointConnection.Handler(), HttpVersion.Version20);
    private readonly RecipeHttpClient _recipes;
    private string _session = "";
    private long _token;

    public NodeLockEndpoint(Uri node) => _recipes = new RecipeHttpClient(node, patience: null, _http);

    public async Task OpenAsync(CancellationToken cancellation) => _session = await _recipes.OpenAsync(Lease, cancellation);

    public async Task<string?> AcquireAsync(string name, CancellationToken cancellation)
    {
        var reply = await _recipes.DoAsync($"lock/{name}", "acquire", new { Session = _session, WaitMs }, cancellation);
        if (reply.IsOk && reply.Token <= _token)
            return $"token {reply.Token} after {_token}";
        _token = reply.Token;
        return reply.IsOk ? null : $"{reply.Outcome} {reply.Error}";
    }

    public async Task<string?> ReleaseAsync(string name, CancellationToken cancellation)
    {
        var reply = await _recipes.DoAsync($"lock/{name}", "release", new { Session = _session, Token = _token }, cancellation);
        return reply.IsOk ? null : $"{reply.Outcome} {reply.Error}";
    }

    public void Dispose() => _http.Dispose();
}
