using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorDist.Node.Http.Bodies;

namespace ActorDist.Node.Http;

/// <summary>
/// Finds a null that would be read as the field's default. JavaScript writes null for NaN and jq for a missing field, so it is usually a
/// mistake. Some serializers write every property, so null is allowed if leaving the field out has no effect.
/// </summary>
internal static class ExplicitNulls
{
    /// <summary>The path of the first null that is not allowed, or null if there is none.</summary>
    /// <param name="json">The body, or an object in it.</param>
    /// <param name="body">The same, deserialized.</param>
    /// <param name="type">Its type.</param>
    /// <param name="crdtType">The CRDT type in the route, if any.</param>
    public static string? Find(JsonElement json, object body, JsonTypeInfo type, string? crdtType)
    {
        foreach (var field in json.EnumerateObject())
        {
            if (field.Value.ValueKind is not (JsonValueKind.Null or JsonValueKind.Array) || PropertyOf(type, field) is not { } property)
                continue;
            if (field.Value.ValueKind == JsonValueKind.Null && !IsAllowed(body, property.Name, crdtType))
                return field.Name;
            if (property.Get!(body) is IEnumerable items && FindInItems(field.Value, items, type.Options) is { } path)
                return field.Name + path;
        }

        return null;
    }

    private static JsonPropertyInfo? PropertyOf(JsonTypeInfo type, JsonProperty field) =>
        type.Properties.FirstOrDefault(property => string.Equals(property.Name, field.Name, StringComparison.OrdinalIgnoreCase));

    private static string? FindInItems(JsonElement array, IEnumerable items, JsonSerializerOptions options)
    {
        foreach (var (index, (json, item)) in array.EnumerateArray().Zip(items.Cast<object>()).Index())
        {
            if (json.ValueKind == JsonValueKind.Object && Find(json, item, options.GetTypeInfo(item.GetType()), crdtType: null) is { } path)
                return $"[{index}].{path}";
        }

        return null;
    }

    /// <summary>A new body rejects every null until it is listed here.</summary>
    private static bool IsAllowed(object body, string field, string? crdtType) => body switch
    {
        CrdtJson.ChangeCrdtBody change => !Uses(change, field, crdtType),
        DocumentJson.EditBody => field is "cursor" or "id",
        FaultJson.ShapeBody { Shape: "bridge" } => field is not ("a" or "b"),
        FaultJson.ShapeBody { Shape: "slow" } => field is not ("from" or "to"),
        FaultJson.ShapeBody or FaultJson.RuleBody or FaultJson.ProcessBody or FaultJson.NodeProcessBody => true,
        RecipeJson.CommandBody => field is "items",
        RegisterJson.ChangeBody => field is "add" or "remove" or "cancel" or "force",
        TransactionJson.TransactionBody transaction when field is "commitWait" => transaction.ClockBoundMs is null,
        TransactionJson.TransactionBody => field is "name" or "success" or "failure" or "clockBoundMs",
        TransactionJson.StepBody step => field is not "delta" || step.Increment is null,
        _ => false,
    };

    private static bool Uses(CrdtJson.ChangeCrdtBody change, string field, string? crdtType) => field switch
    {
        "by" => change.Act is "inc" or "dec" or "transfer",
        "index" or "delete" or "insert" => change.Act is "edit",
        "from" or "to" => crdtType is "dag",

        // Without an element, a removal from a map takes the whole field.
        "element" => crdtType is "map" && change.Act is "remove",
        _ => false,
    };
}
