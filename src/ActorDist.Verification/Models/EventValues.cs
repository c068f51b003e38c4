using System.Globalization;
using System.Text.Json.Nodes;

namespace ActorDist.Verification.Models;

/// <summary>What a codec reads from the values of events, with the errors that a person gets to see.</summary>
public static class EventValues
{
    /// <summary>From here on a floating-point number may stand for several integers.</summary>
    private const double MostExact = 1L << 53;

    /// <summary>An integer.</summary>
    /// <exception cref="FormatException">It is none.</exception>
    public static long Integer(JsonNode? node) =>
        AsInteger(node) ?? throw new FormatException($"'{Shown(node)}' is not a 64-bit integer");

    /// <summary>An integer, also as tables write it: as text, or with a point and a zero. Null where it is none.</summary>
    public static long? AsInteger(JsonNode? node)
    {
        if (node is not JsonValue value)
            return null;
        if (value.TryGetValue<long>(out var integer))
            return integer;
        if (value.TryGetValue<double>(out var real))
            return Math.Abs(real) < MostExact && double.IsInteger(real) ? (long)real : null;
        return value.TryGetValue<string>(out var text) && long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out integer)
            && string.Equals(integer.ToString(CultureInfo.InvariantCulture), text, StringComparison.Ordinal) ? integer : null;
    }

    /// <summary>An array of integers; nil counts as empty.</summary>
    /// <exception cref="FormatException">It is none.</exception>
    public static long[] Integers(JsonNode? node) => node switch
    {
        null => [],
        JsonArray array => [.. array.Select(Integer)],
        _ => throw new FormatException($"'{Shown(node)}' is not a list of integers"),
    };

    /// <summary>A name: text, or any other scalar as it is written.</summary>
    /// <exception cref="FormatException">It is nil or no scalar.</exception>
    public static string Name(JsonNode? node) => node switch
    {
        JsonValue value when value.TryGetValue<string>(out var text) => text,
        JsonValue value => value.ToJsonString(),
        _ => throw new FormatException($"'{Shown(node)}' is not a name"),
    };

    /// <summary>The fields of a map.</summary>
    /// <exception cref="FormatException">It is no map.</exception>
    public static JsonObject Map(JsonNode? node) =>
        node as JsonObject ?? throw new FormatException($"'{Shown(node)}' is not a map");

    /// <summary>An array.</summary>
    /// <exception cref="FormatException">It is none.</exception>
    public static JsonArray Array(JsonNode? node) =>
        node as JsonArray ?? throw new FormatException($"'{Shown(node)}' is not a list");

    private static string Shown(JsonNode? node) => node?.ToJsonString() ?? "nil";
}
