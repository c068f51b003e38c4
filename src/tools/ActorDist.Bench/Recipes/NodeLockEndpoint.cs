using System.Text.Json.Nodes;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Recipes;

/// <summary>A lock client of one ActorDist node. The node renews its session while it waits.</summary>
internal sealed class NodeLockEndpoint(Uri node) : ILockEndpoint
{
    private const int WaitMs = 30_000;
    private const int LeaseMs = 600_000;

    private readonly NodeConnection _node = new(node);
    private string? _session;
    private long _token;

    public async Task OpenAsync(CancellationToken cancellation)
    {
        var call = Call.Post("v1/recipes/sessions", new JsonObject { ["leaseMs"] = LeaseMs });
        var opened = await _node.ChangeAsync(call, reply => _session = reply.Text("session"), cancellation);
        if (opened.Error is { } error)
            throw new ClusterException($"A lock session could not be opened: {error}");
    }

    public async Task<string?> AcquireAsync(string name, CancellationToken cancellation)
    {
        var call = Call.Post($"v1/recipes/lock/{name}/acquire", new JsonObject { ["session"] = _session, ["waitMs"] = WaitMs });
        var reply = await _node.ChangeAsync(call, seen: null, cancellation);
        if (reply.Value is not { } body)
            return reply.Error;

        var grant = JsonNode.Parse(body.Span)!;
        if ((string?)grant["outcome"] is not "ok")
            return $"not granted: {grant["outcome"]}";

        var token = (long)grant["token"]!;
        if (token <= _token)
            return $"token {token} after {_token}";

        _token = token;
        return null;
    }

    public async Task<string?> ReleaseAsync(string name, CancellationToken cancellation)
    {
        var call = Call.Post($"v1/recipes/lock/{name}/release", new JsonObject { ["session"] = _session, ["token"] = _token });
        var reply = await _node.ChangeAsync(call, seen: null, cancellation);
        return reply.Error;
    }

    public void Dispose() => _node.Dispose();
}
