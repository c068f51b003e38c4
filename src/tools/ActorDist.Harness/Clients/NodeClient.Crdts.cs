using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Clients;

internal sealed partial class NodeClient
{
    private static readonly TimeSpan CrdtTimeout = TimeSpan.FromSeconds(15);

    /// <exception cref="HttpRequestException">The update is invalid for the type.</exception>
    public Task<OperationOutcome> ChangeCrdtAsync(string type, string name, CrdtAct act, Reach reach, CancellationToken cancellation) =>
        WriteCrdtAsync(Call.Post(ReplicatedObjects.WriteRoute(type, name, reach), NodeHttp.Fields(act)), cancellation);

    /// <exception cref="HttpRequestException">It was already deleted.</exception>
    public Task<OperationOutcome> DeleteCrdtAsync(string type, string name, Reach reach, CancellationToken cancellation) =>
        WriteCrdtAsync(Call.Delete(ReplicatedObjects.WriteRoute(type, name, reach)), cancellation);

    /// <summary>Whether the node says that a CRDT was deleted.</summary>
    public async Task<bool> IsDeletedAsync(string type, string name, CancellationToken cancellation) =>
        (await SendAsync(ReplicatedObjects.Read(type, name, Reach.Local), CrdtTimeout, cancellation)).Status == 409;

    /// <summary>Reads a CRDT's value, or null if it does not exist.</summary>
    public async Task<JsonNode?> GetCrdtAsync(string type, string name, Reach reach, CancellationToken cancellation)
    {
        var call = ReplicatedObjects.Read(type, name, reach);
        var reply = await SendAsync(call, CrdtTimeout, cancellation);
        return reply.Demand(At(call.Route), 404).IsDone ? reply.Json["value"] : null;
    }

    /// <summary>Reads a counter, or null if it does not exist.</summary>
    public async Task<long?> CountAsync(string type, string name, Reach reach, CancellationToken cancellation) =>
        (long?)await GetCrdtAsync(type, name, reach, cancellation);

    /// <summary>Reads the sorted elements of the node's own copy of a set. Empty if the set does not exist.</summary>
    public async Task<IReadOnlyList<string>> ElementsAsync(string type, string name, CancellationToken cancellation) =>
        await GetCrdtAsync(type, name, Reach.Local, cancellation) is JsonArray elements ? [.. elements.GetValues<string>()] : [];

    private async Task<OperationOutcome> WriteCrdtAsync(Call call, CancellationToken cancellation)
    {
        var reply = await SendAsync(call, CrdtTimeout, cancellation);
        if (reply.Outcome == Outcome.Decided)
            reply.Demand(At(call.Route));

        return reply.Known();
    }
}
