using System.Text.Json.Nodes;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;

namespace ActorDist.Bench.Curves;

/// <summary>The operations that the curves measure.</summary>
internal static class ItemOperations
{
    private const int GroupsOfTenant = 10;
    private const int MostServers = 1000;
    private const int LeaseMs = 60_000;

    public static ItemOperation PutRegister(int bytes) => Put("v1/registers", bytes);

    public static ItemOperation PutObject(int bytes) => Put("v1/quorum/lww", bytes);

    public static Task<EndpointReply> AddElementAsync(NodeConnection node, int item, CancellationToken cancellation) =>
        PostAsync(node, "v1/crdts/aw-set/bench?w=local", new CrdtAct("add", BenchKeys.Name(item)), cancellation);

    public static Task<EndpointReply> IncrementCounterAsync(NodeConnection node, int item, CancellationToken cancellation) =>
        PostAsync(node, $"v1/crdts/pncounter/{BenchKeys.Name(item)}?w=local", new { Act = "inc" }, cancellation);

    public static Task<EndpointReply> CreateGroupAsync(NodeConnection node, int item, CancellationToken cancellation) => CreateAsync(node, GroupsOf(item), item, cancellation);

    public static Task<EndpointReply> CreateGroupOfOneTenantAsync(NodeConnection node, int item, CancellationToken cancellation) => CreateAsync(node, GroupsOf(0), item, cancellation);

    /// <summary>Uses the write path of the connection, so that 404 counts as an error.</summary>
    public static Task<EndpointReply> FindGroupOfOneTenantAsync(NodeConnection node, int item, CancellationToken cancellation) =>
        node.ChangeAsync(Call.Get($"{GroupsOf(0)}/{BenchKeys.Name(item)}/state"), seen: null, cancellation);

    public static Task<EndpointReply> ScaleGroupAsync(NodeConnection node, int item, CancellationToken cancellation) =>
        PostAsync(node, $"{GroupsOf(item)}/{BenchKeys.Name(item)}/scale", new { Change = 1 }, cancellation);

    /// <summary>
    /// Acquires a lock and releases it by closing the session. Each call opens a session, because one session may use only a few recipes.
    /// </summary>
    public static async Task<EndpointReply> HoldLockAsync(NodeConnection node, int item, CancellationToken cancellation)
    {
        var opened = await PostAsync(node, "v1/recipes/sessions", new { LeaseMs }, cancellation);
        if (opened.Value is not { } body)
            return opened;
        var session = (string)JsonNode.Parse(body.Span)!["session"]!;
        var held = await PostAsync(node, $"v1/recipes/lock/{BenchKeys.Name(item)}/acquire", new { Session = session, WaitMs = LeaseMs / 2 }, cancellation);
        var closed = await SendAsync(node, Call.Delete($"v1/recipes/sessions/{session}"), cancellation);
        return held.Error is null ? closed : held;
    }

    private static Task<EndpointReply> CreateAsync(NodeConnection node, string groups, int item, CancellationToken cancellation) =>
        PostAsync(node, groups, GroupClient.Definition(BenchKeys.Name(item), MostServers, changes: []), cancellation);

    private static string GroupsOf(int item) => $"v1.0/{BenchKeys.Name(item / GroupsOfTenant)}/groups";

    private static ItemOperation Put(string route, int bytes) => (node, item, cancellation) =>
    {
        var value = new byte[bytes];
        Random.Shared.NextBytes(value);
        return SendAsync(node, Call.Put($"{route}/{BenchKeys.Name(item)}", value), cancellation);
    };

    private static Task<EndpointReply> PostAsync(NodeConnection node, string path, object body, CancellationToken cancellation)
    {
        var call = Call.Post(path, NodeHttp.Fields(body));
        return SendAsync(node, call.WithHeader(NodeHttp.KeyHeader, NodeHttp.NoKey), cancellation);
    }

    /// <summary>Sends no idempotency key, because its record would count as one more stored item.</summary>
    private static Task<EndpointReply> SendAsync(NodeConnection node, Call write, CancellationToken cancellation) =>
        node.ChangeAsync(write with { Repetition = Repetition.Never }, seen: null, cancellation);
}
