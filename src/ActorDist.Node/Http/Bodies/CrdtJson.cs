using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON bodies of the CRDT routes.</summary>
internal static class CrdtJson
{
    /// <summary>The body of POST /v1/crdts/{type}/{name}. Omit the fields that the operation does not use.</summary>
    /// <param name="Act">The operation.</param>
    /// <param name="By">The amount. Defaults to 1.</param>
    /// <param name="Element">An element or a vertex.</param>
    /// <param name="Value">A register value.</param>
    /// <param name="From">An edge's source.</param>
    /// <param name="To">An edge's target, or the node that receives a bounded counter's rights.</param>
    /// <param name="Index">The position of a text edit, in UTF-16 code units.</param>
    /// <param name="Delete">The number of UTF-16 code units to delete.</param>
    /// <param name="Insert">The text to insert.</param>
    /// <param name="Path">A slash-separated path in a map.</param>
    /// <param name="Field">The type of the map field to remove.</param>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record ChangeCrdtBody(
        string Act,
        long? By = null,
        string? Element = null,
        string? Value = null,
        string? From = null,
        string? To = null,
        int? Index = null,
        int? Delete = null,
        string? Insert = null,
        string? Path = null,
        string? Field = null);

    /// <summary>The supported CRDT types.</summary>
    public sealed record TypesBody(IReadOnlyList<TypeBody> Types);

    /// <summary>A CRDT type with its operations and its replication family: <c>akka</c>, <c>state</c> or <c>operation</c>.</summary>
    public sealed record TypeBody(string Name, IReadOnlyList<string> Acts, string Description, string Family);

    /// <summary>The CRDTs known to this node.</summary>
    public sealed record NamesBody(IReadOnlyList<NameBody> Crdts);

    /// <summary>A CRDT's name and type.</summary>
    public sealed record NameBody(string Name, string Type);

    /// <summary>A CRDT's value. <c>Raw</c> is this node's internal state. In a watch, <c>By</c> lists the origins of the change.</summary>
    public sealed record CrdtBody(
        string Name,
        string Type,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.Never)] JsonNode? Value,
        JsonArray? Raw = null,
        IReadOnlyList<string>? By = null);

    /// <summary>The data of the event <c>deleted</c>, which ends a watch.</summary>
    public sealed record DeletedCrdtBody(string Name, string Type, bool Deleted);

    /// <summary>A stream's warning that its next values may be older than the client's.</summary>
    public sealed record BehindBody(string Error, bool HasMajority);

    /// <summary>The response to an update whose outcome is <c>failed</c> or <c>unknown</c>.</summary>
    public sealed record CrdtNotDoneBody(string Name, string Type, string Outcome, string? Error);
}
