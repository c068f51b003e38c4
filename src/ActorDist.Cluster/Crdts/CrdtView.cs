using System.Text.Json.Nodes;

namespace ActorDist.Cluster.Crdts;

/// <summary>The value of a CRDT.</summary>
/// <param name="Name">The CRDT.</param>
/// <param name="Value">A JSON number, string, boolean, array or object.</param>
/// <param name="By">In a watch, the names of the nodes that made the change, if the type tracks them.</param>
public sealed record CrdtView(CrdtName Name, JsonNode? Value, IReadOnlyList<string> By)
{
    /// <summary>In a watch, why this value may be older than the previous one. Otherwise null.</summary>
    public string? Warning { get; init; }
}
