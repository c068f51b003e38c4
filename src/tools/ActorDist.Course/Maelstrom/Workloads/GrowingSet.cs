using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary>
/// <c>g-set</c> and <c>broadcast</c>: every added element eventually reaches every node. They differ only in message names, and in that
/// broadcast nodes receive a topology.
/// </summary>
/// <param name="random">The random source.</param>
/// <param name="topology">The neighbours of each node; null for a g-set.</param>
internal sealed class GrowingSet(SeededRandom random, IReadOnlyDictionary<string, IReadOnlyList<string>>? topology) : Workload
{
    private readonly string _add = topology is null ? "add" : "broadcast";
    private long _next;

    /// <inheritdoc/>
    public override string Claim => topology is null
        ? "Every acknowledged element eventually reaches every node."
        : "Every acknowledged broadcast eventually reaches every node.";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Judges => ["eventual-set"];

    /// <inheritdoc/>
    public override IReadOnlyList<string> Functions => [_add, "read"];

    /// <inheritdoc/>
    public override bool IsEventuallyConsistent => true;

    /// <inheritdoc/>
    public override JsonObject? Introduction() => topology is null ? null : new JsonObject
    {
        ["type"] = "topology",
        ["topology"] = new JsonObject(topology.Select(node =>
            KeyValuePair.Create(node.Key, (JsonNode?)new JsonArray([.. node.Value.Select(neighbour => JsonValue.Create(neighbour))])))),
    };

    /// <inheritdoc/>
    public override Call Next(int client, int process)
    {
        if (random.Below(2) == 0)
            return Read();
        var value = _next++;
        return Call.Do(_add, value, new JsonObject { ["type"] = _add, [topology is null ? "element" : "message"] = value });
    }

    /// <inheritdoc/>
    public override IEnumerable<Call> FinalCalls(int client, int retries) => [Read()];

    private Call Read() =>
        Call.Ask("read", null, new JsonObject { ["type"] = "read" }, topology is null ? "value" : "messages", value => ReplyValues.Integers(value)) with { OnlyReads = true };
}
