using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.AppInit;

/// <summary>Reads the routes in an OpenAPI 3 document in JSON.</summary>
internal static class OpenApiEndpoints
{
    private const int MaxBytes = 16 << 20;

    /// <summary>The first document in a project's folder, or the one that its build wrote. Null if there is none.</summary>
    public static string? FindIn(string project)
    {
        var folder = Path.GetDirectoryName(project)!;
        var built = new FileInfo(Path.Combine(folder, "obj", $"{Path.GetFileNameWithoutExtension(project)}.json"));
        return FileTree.OfProject(folder).Values.OfType<FileInfo>().Append(built)
            .Where(file => file is { Exists: true, Extension: ".json", Length: < MaxBytes })
            .Select(file => file.FullName)
            .FirstOrDefault(IsDocument);
    }

    /// <exception cref="ClusterException">The file is missing, or is no such document.</exception>
    public static IReadOnlyList<AppEndpoint> Read(string file)
    {
        if (!File.Exists(file) || !IsDocument(file))
            throw new ClusterException($"{file} is not an OpenAPI 3 document in JSON. Save one from the application's /openapi/v1.json.");

        try
        {
            var document = JsonNode.Parse(File.ReadAllText(file))!;
            return
            [
                .. from path in document["paths"]!.AsObject()
                   from operation in path.Value?.AsObject() ?? []
                   where operation.Key is "get" or "post" or "put" or "patch"
                   select new AppEndpoint(operation.Key.ToUpperInvariant(), path.Key, [.. InputsOf(document, path.Value, operation.Value)]),
            ];
        }
        catch (Exception e) when (e is InvalidOperationException or ArgumentException)
        {
            throw new ClusterException($"{file} does not follow OpenAPI 3: {e.Message} Pass another document with --openapi.", e);
        }
    }

    private static bool IsDocument(string file)
    {
        try
        {
            using var json = JsonDocument.Parse(File.ReadAllText(file));
            var root = json.RootElement;
            return root.ValueKind == JsonValueKind.Object && root.TryGetProperty("openapi", out _)
                && root.TryGetProperty("paths", out var paths) && paths.ValueKind == JsonValueKind.Object;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static IEnumerable<EndpointInput> InputsOf(JsonNode document, JsonNode? path, JsonNode? operation)
    {
        var parameters = (path?["parameters"]?.AsArray() ?? []).Concat(operation?["parameters"]?.AsArray() ?? []);
        foreach (var parameter in parameters.Select(Resolve).OfType<JsonNode>())
        {
            var kind = KindOf(Resolve(parameter["schema"])) ?? InputKind.Text;
            if ($"{parameter["in"]}" is "path")
                yield return new EndpointInput($"{parameter["name"]}", InputPlace.Path, kind);
            else if ($"{parameter["in"]}" is "query" && $"{parameter["required"]}" is "true")
                yield return new EndpointInput($"{parameter["name"]}", InputPlace.Query, kind);
        }

        var body = Resolve(Resolve(operation?["requestBody"])?["content"]?["application/json"]?["schema"]);
        foreach (var (name, field) in body?["properties"]?.AsObject() ?? [])
        {
            if (KindOf(Resolve(field)) is { } kind)
                yield return new EndpointInput(name, InputPlace.Body, kind);
        }

        // A schema may also be true or false.
        JsonNode? Resolve(JsonNode? node) => (node as JsonObject)?["$ref"] is { } reference
            ? $"{reference}".Split('/').Skip(1).Aggregate((JsonNode?)document, (found, name) => found?[name]) as JsonObject
            : node as JsonObject;
    }

    /// <summary>Null for a value that the lab cannot make up, such as an object or a date.</summary>
    private static InputKind? KindOf(JsonNode? schema)
    {
        var types = schema?["type"] is JsonArray several ? several.Select(type => $"{type}").ToList() : [$"{schema?["type"]}"];
        if (types.Exists(type => type is "integer" or "number"))
            return InputKind.Number;
        if (types.Exists(type => type is "boolean"))
            return InputKind.Boolean;
        if (!types.Exists(type => type is "string") || schema!["enum"] is not null)
            return null;
        return $"{schema["format"]}" switch
        {
            "" => InputKind.Text,
            "uuid" => InputKind.Guid,
            _ => null,
        };
    }
}
