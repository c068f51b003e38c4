using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorDist.SystemTests.WholeApi;

/// <summary>Removes the parts of an answer that differ between two correct clusters.</summary>
internal static partial class ComparableAnswer
{
    /// <summary>Addresses, times, and counters that only have to increase.</summary>
    private static readonly string[] Varying = ["links", "owner", "bypassedOwner", "time", "version", "token", "epoch", "repeated"];

    /// <summary>The generated IDs of groups and policies, sessions, and the vertices of a dag.</summary>
    [GeneratedRegex(
        @"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|n\d-[0-9a-f]{8}-\d+-\d+|@[0-9a-f]{32}\.\d+",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Id { get; }

    public static string Of(int status, string body)
    {
        if (status >= 400 || body.Length == 0)
            return $"{status}";
        if (!body.StartsWith('{'))
            return $"{status} {body}";

        var json = JsonNode.Parse(Id.Replace(body, "ID"))!;

        // A put that is resent without a key may leave an equal sibling.
        if (json["siblings"]?.AsArray().Select(sibling => (string?)sibling!["value"]).Distinct(StringComparer.Ordinal).ToList() is [var only])
            return $"200 {only}";

        RemoveVarying(json);
        if (json["activities"] is JsonArray history)
            RemoveHarmlessRepeats(history);
        return $"{status} {json.ToJsonString()}";
    }

    /// <summary>A group's history lists each request, so it shows a resent pause twice. A repeat that changed the size stays.</summary>
    private static void RemoveHarmlessRepeats(JsonArray history)
    {
        for (var i = history.Count - 1; i > 0; i--)
        {
            if (JsonNode.DeepEquals(history[i], history[i - 1]))
                history.RemoveAt(i);
        }
    }

    private static void RemoveVarying(JsonNode? json)
    {
        if (json is JsonObject fields)
        {
            foreach (var name in Varying)
                fields.Remove(name);
            foreach (var (_, value) in fields)
                RemoveVarying(value);
        }
        else if (json is JsonArray items)
        {
            foreach (var item in items)
                RemoveVarying(item);
        }
    }
}
