using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorDist.SystemTests.ReleasedBehaviour;

/// <summary>Hides the parts of an answer that a release does not promise, such as times, ports and random IDs.</summary>
internal static partial class AnswerMask
{
    public const string Varies = "<varies>";
    public const string RowsField = "lines";
    private const string Number = "<n>";
    private const string ColumnSeparator = " | ";

    /// <summary>Text for people may be reworded.</summary>
    private static readonly string[] Prose = ["error", "message", "details", "reason", "note", "remedy", "explanation", "description"];

    [GeneratedRegex(@"127\.0\.0\.1:\d+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Endpoint { get; }

    [GeneratedRegex(@"\d+(?:[.:]\d+)*", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Digits { get; }

    /// <summary>Two runs can agree on a port or a measurement by chance, so these are replaced in every answer.</summary>
    public static JsonNode? Normalize(JsonNode? output, bool numbersVary) => MapValues(output, value =>
    {
        if (value.GetValueKind() == JsonValueKind.Number && numbersVary)
            return Number;
        if (value.GetValueKind() != JsonValueKind.String)
            return value.DeepClone();

        var text = Endpoint.Replace(value.ToString(), "<host:port>");
        return numbersVary ? Digits.Replace(text, Number) : text;
    });

    /// <summary>The answer to record: what two runs of the release have in common.</summary>
    public static JsonNode Of(Step step, JsonObject first, JsonObject second)
    {
        var recorded = new JsonObject();
        foreach (var (name, value) in first)
        {
            var isRows = name is RowsField;
            var isShape = step.IsShapeOnly && value is JsonArray;
            recorded[name] = isShape
                ? Common(Shape(value, isRows), Shape(second[name], isRows), isRows)
                : Common(value, second[name], isRows);
        }

        return recorded;
    }

    private static JsonNode? Common(JsonNode? first, JsonNode? second, bool isRows) => (first, second) switch
    {
        (JsonObject left, JsonObject right) => CommonFields(left, right),
        (JsonArray left, JsonArray right) when left.Count == right.Count =>
            new JsonArray([.. left.Zip(right, (one, other) => Common(one, other, isRows))]),
        (JsonValue left, JsonValue right) when isRows => CommonColumns(left.ToString(), right.ToString()),
        _ => JsonNode.DeepEquals(first, second) ? first?.DeepClone() : Varies,
    };

    private static JsonObject CommonFields(JsonObject left, JsonObject right)
    {
        var common = new JsonObject();
        foreach (var (name, value) in left.Where(field => right.ContainsKey(field.Key)))
        {
            var isProse = value is JsonValue && Prose.Contains(name, StringComparer.Ordinal);
            common[name] = isProse ? Varies : Common(value, right[name], isRows: false);
        }

        return common;
    }

    private static string CommonColumns(string left, string right) => CommonParts(left, right, ColumnSeparator, CommonWords);

    private static string CommonWords(string left, string right) =>
        CommonParts(left, right, " ", (one, other) => string.Equals(one, other, StringComparison.Ordinal) ? one : Varies);

    private static string CommonParts(string left, string right, string separator, Func<string, string, string> common)
    {
        var leftParts = left.Split(separator);
        var rightParts = right.Split(separator);
        return leftParts.Length == rightParts.Length ? string.Join(separator, leftParts.Zip(rightParts, common)) : Varies;
    }

    /// <summary>Keeps the field names or the number of columns, and the first element of each list.</summary>
    private static JsonNode? Shape(JsonNode? node, bool isRows) => node switch
    {
        JsonObject fields => new JsonObject(fields.Where(field => field.Value is not null)
            .Select(field => KeyValuePair.Create(field.Key, Shape(field.Value, isRows)))),
        JsonArray items => new JsonArray([.. items.Take(1).Select(item => Shape(item, isRows))]),
        JsonValue row when isRows => string.Join(ColumnSeparator, row.ToString().Split(ColumnSeparator).Select(_ => Varies)),
        _ => Varies,
    };

    private static JsonNode? MapValues(JsonNode? node, Func<JsonValue, JsonNode?> map) => node switch
    {
        JsonObject fields => new JsonObject(fields.Select(field => KeyValuePair.Create(field.Key, MapValues(field.Value, map)))),
        JsonArray items => new JsonArray([.. items.Select(item => MapValues(item, map))]),
        JsonValue value => map(value),
        _ => null,
    };
}
