using System.Globalization;
using System.Text.Json;

namespace ActorDist.Lab.AppChecks;

/// <summary>Selects a part of a JSON reply by a path such as <c>cart.items.sku</c>. A name applies to each element of a list.</summary>
internal static class JsonField
{
    /// <summary>The JSON text of each match. There is none if the reply is empty, or lacks the field.</summary>
    /// <exception cref="FormatException">The reply is not JSON.</exception>
    public static List<string> Select(string reply, string path)
    {
        if (string.IsNullOrWhiteSpace(reply))
            return [];

        try
        {
            IEnumerable<JsonElement> found = [JsonElement.Parse(reply)];
            foreach (var step in path.Split(['.', '[', ']'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
                found = step is "$" or "*" ? found : found.SelectMany(element => Follow(element, step));
            return [.. found.Where(element => element.ValueKind != JsonValueKind.Null).Select(element => element.GetRawText())];
        }
        catch (JsonException e)
        {
            throw new FormatException($"The reply is not JSON, so it has no field '{path}'.", e);
        }
    }

    private static IEnumerable<JsonElement> Follow(JsonElement element, string step) => element.ValueKind switch
    {
        JsonValueKind.Object => element.EnumerateObject()
            .Where(property => string.Equals(property.Name, step, StringComparison.OrdinalIgnoreCase))
            .Select(property => property.Value),
        JsonValueKind.Array when int.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out var index) =>
            element.EnumerateArray().Skip(index).Take(1),
        JsonValueKind.Array => element.EnumerateArray().SelectMany(item => Follow(item, step)),
        _ => [],
    };
}
