using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorDist.Lab.Applications;

/// <summary>Says how to correct the place in <c>actordist.json</c> that the serializer has rejected.</summary>
internal static partial class AppFileMistake
{
    public static string Explain(JsonException error)
    {
        // The reader's own exception says what is wrong with the syntax, and then counts lines from 0.
        if (error.InnerException is JsonException syntax)
            return $"It is not valid JSON: {syntax.Message.Split(" LineNumber:")[0]}";

        var schema = AppFileSchema.Shapes();
        foreach (var step in Step().Matches(error.Path ?? "").Select(match => match.Groups["name"].Value))
        {
            if (schema["properties"] is not JsonObject fields)
            {
                schema = schema["items"] ?? schema["additionalProperties"] ?? schema;
                continue;
            }

            if (fields.FirstOrDefault(field => field.Key.Equals(step, StringComparison.OrdinalIgnoreCase)).Value is not { } known)
                return $"There is no field '{step}'. Did you mean '{Nearest(step, NamesOf(fields))}'? The fields are: {List(fields)}.";
            schema = known;
        }

        return $"Give it once, as {Describe(schema)}.";
    }

    private static IEnumerable<string> NamesOf(JsonObject fields) => fields.Select(field => field.Key).Where(name => name is not "$schema");

    private static string List(JsonObject fields) => string.Join(", ", NamesOf(fields));

    private static string Describe(JsonNode schema)
    {
        var types = schema["type"] is JsonArray several ? several.Select(type => $"{type}").ToArray() : [$"{schema["type"]}"];
        return types switch
        {
            ["object", ..] when schema["properties"] is JsonObject fields => $"an object with the fields {List(fields)}",
            ["object", ..] => $"an object in which each name appears once, with {Describe(schema["additionalProperties"]!)}",
            ["array", ..] => $"a list in which each item is {Describe(schema["items"]!)}",
            ["string", "number", ..] => "a string, number or boolean",
            ["string", ..] => "a string",
            ["integer", ..] => "a whole number",
            ["boolean", ..] => "true or false",
            _ => "a string or any JSON value",
        };
    }

    /// <summary>The start of a word counts most, so that "environment" finds "env".</summary>
    private static string Nearest(string given, IEnumerable<string> known)
    {
        var typed = given.ToLowerInvariant();
        return known.OrderByDescending(name => typed.AsSpan().CommonPrefixLength(name) >= 3)
            .ThenBy(name => EditDistance(typed, name.ToLowerInvariant()))
            .First();
    }

    private static int EditDistance(string one, string other)
    {
        var previous = Enumerable.Range(0, other.Length + 1).ToArray();
        foreach (var letter in one)
        {
            var row = new int[previous.Length];
            row[0] = previous[0] + 1;
            for (var i = 1; i < row.Length; i++)
                row[i] = Math.Min(previous[i - 1] + (letter == other[i - 1] ? 0 : 1), Math.Min(previous[i], row[i - 1]) + 1);
            previous = row;
        }

        return previous[^1];
    }

    [GeneratedRegex(@"\.(?<name>[^.\[]*)|\['(?<name>.*?)'\]|\[(?<name>\d+)\]", RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex Step();
}
