using System.Text.Json;

namespace ActorDist.Node.Capabilities.Autoscale;

/// <summary>Reads a JSON object field by field and tracks the fields read, so that unknown fields can be rejected.</summary>
internal sealed class StrictObject
{
    private readonly HashSet<string> _taken = new(StringComparer.Ordinal);
    private readonly JsonElement _element;
    private readonly string _path;

    private StrictObject(JsonElement element, string path) => (_element, _path) = (element, path);

    /// <summary>Wraps a JSON object. The path is used in error messages.</summary>
    /// <exception cref="OtterRefusalException">The element is not an object.</exception>
    public static StrictObject Of(JsonElement element, string path) => element.ValueKind == JsonValueKind.Object
        ? new StrictObject(element, path)
        : throw OtterRefusalException.Validation($"{path} must be an object; it is {Kind(element)}.");

    public bool Has(string name) => _element.TryGetProperty(name, out _);

    public JsonElement Required(string name) => Optional(name)
        ?? throw OtterRefusalException.Validation($"{At(name)} is missing.");

    public JsonElement? Optional(string name)
    {
        _taken.Add(name);
        return _element.TryGetProperty(name, out var value) ? value : null;
    }

    /// <summary>Reads a required object.</summary>
    public StrictObject Object(string name) => Of(Required(name), At(name));

    /// <summary>Reads a required array of limited length.</summary>
    public IReadOnlyList<JsonElement> List(string name, int most) => Items(Required(name), At(name), most);

    /// <summary>Reads a required, non-blank string of limited length.</summary>
    public string Text(string name, int most) => Required(name) is var value && value.ValueKind == JsonValueKind.String
        && value.GetString() is { } text && text.Length <= most && !string.IsNullOrWhiteSpace(text)
            ? text
            : throw Wrong(name, $"a non-blank string of 1 to {most} characters");

    public int Integer(string name, int least, int most) => Required(name) is var value && value.ValueKind == JsonValueKind.Number
        && value.TryGetInt32(out var number) && number >= least && number <= most
            ? number
            : throw Wrong(name, $"a whole number from {least} to {most}");

    public decimal Number(string name, decimal least, decimal most) => Required(name) is var value && value.ValueKind == JsonValueKind.Number
        && value.TryGetDecimal(out var number) && number >= least && number <= most
            ? number
            : throw Wrong(name, $"a number from {least} to {most}");

    public bool Flag(string name) => Required(name).ValueKind switch
    {
        JsonValueKind.True => true,
        JsonValueKind.False => false,
        _ => throw Wrong(name, "true or false"),
    };

    /// <summary>Reads a string-to-string map. The character limit applies to each key and each value.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Texts(string name, int mostEntries, int mostLetters)
    {
        var inner = Object(name);
        var entries = new List<KeyValuePair<string, string>>();
        foreach (var property in inner._element.EnumerateObject())
        {
            if (property.Value.ValueKind != JsonValueKind.String || property.Name.Length > mostLetters || property.Value.GetString()!.Length > mostLetters)
                throw Wrong(name, $"an object with string values, each key and value of at most {mostLetters} characters");
            entries.Add(new(property.Name, property.Value.GetString()!));
        }

        return entries.Count <= mostEntries ? entries : throw Wrong(name, $"at most {mostEntries} entries");
    }

    /// <summary>Throws if the object has a field that was not read.</summary>
    public void End()
    {
        foreach (var property in _element.EnumerateObject())
        {
            if (!_taken.Contains(property.Name))
                throw OtterRefusalException.Validation($"{At(property.Name)} is not a known field.");
        }
    }

    /// <summary>Creates the validation error for a field.</summary>
    public OtterRefusalException Wrong(string name, string must) => OtterRefusalException.Validation(
        $"{At(name)} must be {must}; it is {(_element.TryGetProperty(name, out var value) ? Kind(value) : "missing")}.");

    /// <summary>The items of a list.</summary>
    public static IReadOnlyList<JsonElement> Items(JsonElement element, string path, int most) => element.ValueKind != JsonValueKind.Array
        ? throw OtterRefusalException.Validation($"{path} must be a list; it is {Kind(element)}.")
        : element.GetArrayLength() <= most
            ? [.. element.EnumerateArray()]
            : throw OtterRefusalException.Validation($"{path} has {element.GetArrayLength()} items; the limit is {most}.");

    private string At(string name) => _path.Length == 0 ? name : $"{_path}.{name}";

    private static string Kind(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object => "an object",
        JsonValueKind.Array => "a list",
        JsonValueKind.Null => "null",
        _ => element.GetRawText() is { Length: <= 40 } text ? text : $"{element.GetRawText()[..40]}...",
    };
}
