using System.Globalization;
using System.Text.Json.Nodes;

namespace ActorDist.Verification.Models;

/// <summary>Parses event values for codecs, with user-facing error messages.</summary>
internal static class EventValues
{
    /// <summary>From this magnitude on, a double cannot represent every integer.</summary>
    private const double MostExact = 1L << 53;

    /// <summary>Reads an integer.</summary>
    /// <exception cref="FormatException">The value is not an integer.</exception>
    public static long Integer(JsonNode? node) =>
        AsInteger(node) ?? throw new FormatException($"'{Shown(node)}' is not a 64-bit integer");

    /// <summary>Reads an integer, also in forms such as "3" and 3.0. Returns null for any other value.</summary>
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

    /// <summary>Reads an array of integers. Nil counts as empty.</summary>
    /// <exception cref="FormatException">The value is not an array of integers.</exception>
    public static long[] Integers(JsonNode? node) => node switch
    {
        null => [],
        JsonArray array => [.. array.Select(Integer)],
        _ => throw new FormatException($"'{Shown(node)}' is not a list of integers"),
    };

    /// <summary>Reads a string or any other scalar as a name.</summary>
    /// <exception cref="FormatException">The value is nil or not a scalar.</exception>
    public static string Name(JsonNode? node) => node switch
    {
        JsonValue value when value.TryGetValue<string>(out var text) => text,
        JsonValue value => value.ToJsonString(),
        _ => throw new FormatException($"'{Shown(node)}' is not a name"),
    };

    /// <summary>Reads a map.</summary>
    /// <exception cref="FormatException">The value is not a map.</exception>
    public static JsonObject Map(JsonNode? node) =>
        node as JsonObject ?? throw new FormatException($"'{Shown(node)}' is not a map");

    /// <summary>Reads an array.</summary>
    /// <exception cref="FormatException">The value is not an array.</exception>
    public static JsonArray Array(JsonNode? node) =>
        node as JsonArray ?? throw new FormatException($"'{Shown(node)}' is not a list");

    private static string Shown(JsonNode? node) => node?.ToJsonString() ?? "nil";
}
