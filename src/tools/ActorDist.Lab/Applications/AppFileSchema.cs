using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Schema;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Xml.Linq;

namespace ActorDist.Lab.Applications;

/// <summary>The JSON schema of <c>actordist.json</c>. It is generated from the types that read the file.</summary>
internal static class AppFileSchema
{
    public const string Name = "actordist.schema.json";

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        NumberHandling = JsonNumberHandling.Strict,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    };

    /// <summary>The fields and their types.</summary>
    public static JsonNode Shapes() => Export(describe: _ => null);

    /// <summary>The same for editors. The descriptions are the summaries in the source, from the compiler's documentation file.</summary>
    public static JsonNode Described()
    {
        var documentation = XDocument.Load(Path.ChangeExtension(typeof(AppFile).Assembly.Location, "xml"));
        var summaries = documentation.Descendants("member")
            .ToLookup(member => member.Attribute("name")!.Value, member => member.Element("summary")?.Value, StringComparer.Ordinal);
        var schema = Export(member => summaries[member].FirstOrDefault());
        schema.AsObject().Insert(0, "$schema", "http://json-schema.org/draft-07/schema#");
        return schema;
    }

    private static JsonNode Export(Func<string, string?> describe) => Format.GetJsonSchemaAsNode(typeof(AppFile), new()
    {
        TreatNullObliviousAsNonNullable = true,
        TransformSchemaNode = (context, node) =>
        {
            // A field with a converter of its own takes any value.
            var schema = node as JsonObject ?? [];
            if (context.PropertyInfo is null && context.TypeInfo.Type == typeof(string))
                schema["type"] = new JsonArray("string", "number", "boolean");

            var member = context.PropertyInfo?.AttributeProvider is PropertyInfo property
                ? $"P:{property.DeclaringType}.{property.Name}"
                : $"T:{context.TypeInfo.Type}";
            if (describe(member) is { } summary)
                schema.Insert(0, "description", string.Join(' ', summary.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
            return schema;
        },
    });
}
