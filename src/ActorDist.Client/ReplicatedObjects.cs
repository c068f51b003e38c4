using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>
/// CRDTs: any node can update them, and all copies converge. By default, reads and updates require a majority. With
/// <see cref="Reach.Local"/> they also work in the minority of a partition.
/// </summary>
public sealed class ReplicatedObjects
{
    private const string Counter = "pncounter";
    private const string Set = "aw-set";
    private readonly NodeRequests _nodes;

    internal ReplicatedObjects(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Adds to a counter (<c>pncounter</c>). At <see cref="Reach.Local"/>, an unconfirmed update is not retried.</summary>
    /// <exception cref="NotDoneException">The update failed, or its outcome is unknown.</exception>
    public Task CountAsync(string counter, long by = 1, Reach reach = Reach.Majority, CancellationToken cancellation = default)
    {
        var act = by < 0 ? "dec" : "inc";
        var change = new JsonObject { ["act"] = act, ["by"] = Math.Abs(by) };
        return ChangeAsync(Counter, counter, change, reach, cancellation);
    }

    /// <summary>Reads a counter. An absent counter is 0.</summary>
    /// <exception cref="InvalidOperationException">The value exceeds 64 bits. <see cref="GetAsync"/> returns it as a string.</exception>
    public async Task<long> SumAsync(string counter, Reach reach = Reach.Majority, CancellationToken cancellation = default) =>
        await GetAsync(Counter, counter, reach, cancellation) is { } value ? (long)value : 0;

    /// <summary>Adds an element to a set (<c>aw-set</c>). An add wins over a concurrent remove.</summary>
    /// <exception cref="NotDoneException">The update failed, or its outcome is unknown.</exception>
    public Task AddAsync(string set, string element, Reach reach = Reach.Majority, CancellationToken cancellation = default) =>
        ChangeAsync(Set, set, new JsonObject { ["act"] = "add", ["element"] = element }, Repetition.Harmless, reach, cancellation);

    /// <summary>Removes an element. A concurrent add wins.</summary>
    /// <inheritdoc cref="AddAsync"/>
    public Task RemoveAsync(string set, string element, Reach reach = Reach.Majority, CancellationToken cancellation = default) =>
        ChangeAsync(Set, set, new JsonObject { ["act"] = "remove", ["element"] = element }, Repetition.Harmless, reach, cancellation);

    /// <summary>Reads the sorted elements of a set. An absent set is empty.</summary>
    public async Task<IReadOnlyList<string>> ElementsAsync(
        string set, Reach reach = Reach.Majority, CancellationToken cancellation = default) =>
        await GetAsync(Set, set, reach, cancellation) is JsonArray elements ? [.. elements.Select(element => (string)element!)] : [];

    /// <summary>Updates a CRDT of any type. At <see cref="Reach.Local"/>, an unconfirmed update is not retried.</summary>
    /// <param name="type">A type listed by <c>pbm crdt types</c>.</param>
    /// <param name="name">The CRDT's name. The first update creates it.</param>
    /// <param name="change">Such as <c>{"act": "add", "element": "milk"}</c>.</param>
    /// <param name="reach">How many nodes must store the update.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="RefusedException">The type or the object does not allow it; nothing was changed.</exception>
    /// <exception cref="NotDoneException">The update failed, or its outcome is unknown.</exception>
    public Task ChangeAsync(
        string type, string name, JsonObject change, Reach reach = Reach.Majority, CancellationToken cancellation = default) =>
        ChangeAsync(type, name, change, Repetition.Never, reach, cancellation);

    /// <summary>Reads a CRDT of any type. Returns null if it does not exist.</summary>
    /// <exception cref="NotDoneException">Too few nodes answered.</exception>
    public async Task<JsonNode?> GetAsync(string type, string name, Reach reach = Reach.Majority, CancellationToken cancellation = default)
    {
        if (name is "")
            return null;

        var reply = await _nodes.SendAsync(Read(type, name, reach), cancellation);
        reply.Expect(404);
        return reply.Status == 404 ? null : reply.Json["value"];
    }

    internal static Call Read(string type, string name, Reach reach) =>
        Call.Get($"{Route(type, name)}?r={Word(reach)}") with { IsLocal = reach == Reach.Local };

    internal static string WriteRoute(string type, string name, Reach reach) => $"{Route(type, name)}?w={Word(reach)}";

    private async Task ChangeAsync(
        string type, string name, JsonObject change, Repetition ifLocal, Reach reach, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(change);
        var isLocal = reach == Reach.Local;
        var call = Call.Post(WriteRoute(type, name, reach), change) with
        {
            // Even an add needs a key, or its late copy could undo a later remove. But a key requires a majority.
            Repetition = isLocal ? ifLocal : Repetition.Named,
            IsLocal = isLocal,

            // A second node cannot finish an update that the first has begun.
            MayOverlap = false,
        };
        var reply = await _nodes.SendAsync(call, cancellation);
        reply.Expect();
    }

    private static string Route(string type, string name) => $"v1/crdts/{Routes.Segment("CRDT type", type)}/{Routes.Segment("CRDT", name)}";

    private static string Word(Reach reach) => reach switch
    {
        Reach.Local => "local",
        Reach.All => "all",
        _ => "majority",
    };
}

/// <summary>The consistency level of a CRDT read or write.</summary>
public enum Reach
{
    /// <summary>A majority of the replicas.</summary>
    Majority,

    /// <summary>Only the node that receives the request.</summary>
    Local,

    /// <summary>All replicas.</summary>
    All,
}
