using System.Text.Json.Nodes;

namespace ActorDist.NodeVerification.Workloads.Crdts;

/// <summary>The documented behaviour of a CRDT type. It shares no code with the node.</summary>
/// <param name="Type">The type's name.</param>
/// <param name="Rule">How it resolves concurrent updates.</param>
/// <param name="Draw">Draws an update, given a number that no other update of the CRDT has.</param>
internal sealed record CrdtDefinition(string Type, ConflictRule Rule, Func<Random, int, CrdtUpdate> Draw)
{
    /// <summary>The facts in a value. A counter's fact comes with its count.</summary>
    public Func<JsonNode, IEnumerable<(string Fact, long? Count)>> Facts { get; init; } = value => Flatten(value, "");

    public bool IsOperationBased => Type.StartsWith("op-", StringComparison.Ordinal);

    /// <summary>The leaves of a value with their paths. A string gives two facts: that its key exists, and its text.</summary>
    public static IEnumerable<(string Fact, long? Count)> Flatten(JsonNode value, string path) => value switch
    {
        JsonObject fields => fields.SelectMany(field => Flatten(field.Value!, $"{path}{field.Key}/")),
        JsonArray elements => elements.Select(element => ($"{path}{element}", (long?)null)),
        JsonValue flag when flag.TryGetValue(out bool isOn) => isOn ? [($"{path}on", null)] : [],
        JsonValue number when number.TryGetValue(out long count) => [($"{path}count", count)],
        _ => $"{value}" is "" ? [] : [($"{path}set", null), ($"{path}={value}", null)],
    };
}

internal enum ConflictRule
{
    /// <summary>An update removes only the facts that its node has seen.</summary>
    AddWins,

    /// <summary>As <see cref="AddWins"/>, but only one of several concurrent values remains.</summary>
    OneValue,

    /// <summary>A fact is present if every removal was seen by a later addition.</summary>
    RemoveWins,

    /// <summary>A removal applies to earlier and later additions.</summary>
    Permanent,

    /// <summary>The wall clocks order the updates.</summary>
    Timestamp,

    /// <summary>Each update inserts or deletes the first character.</summary>
    Text,
}
