using System.Text.Json.Nodes;

namespace ActorDist.SystemTests.WholeApi;

/// <summary>The stories of <c>stories.txt</c>, and one for each CRDT type that the node lists.</summary>
internal static class Stories
{
    /// <summary>With two of five nodes dead, about three keys in ten have lost two of their three replicas.</summary>
    public const int QuorumKeys = 20;

    public static async Task<List<List<Call>>> ReadAsync(HttpClient http, Uri node, CancellationToken cancellation)
    {
        var text = await File.ReadAllTextAsync(Path.Combine(Script.Root, "tests/ActorDist.SystemTests/WholeApi/stories.txt"), cancellation);
        var written = text.ReplaceLineEndings("\n").Split("\n\n").Skip(1)
            .Select(story => story.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Call.Parse).ToList());
        var types = JsonNode.Parse(await http.GetStringAsync(new Uri(node, "v1/crdts/types"), cancellation))!["types"]!.AsArray();
        var crdts = types.Select(type => OfCrdt((string)type!["name"]!, [.. type["acts"]!.AsArray().Select(act => (string)act!)]));
        return [.. written, .. Enumerable.Range(1, QuorumKeys).Select(OfQuorumKey), .. crdts];
    }

    private static List<Call> OfQuorumKey(int number) =>
        [new("PUT", $"/v1/quorum/many/{number}", "stored") { Status = 204 }, new("GET", $"/v1/quorum/many/{number}") { Status = 200 }];

    /// <summary>Each update directly follows the one that it depends on, because a read between them could repair the next node.</summary>
    private static List<Call> OfCrdt(string type, string[] acts)
    {
        var path = $"/v1/crdts/{type}/of-{type}";
        var read = new Call("GET", path) { Status = 200 };
        var updates = acts.SelectMany(act => BodiesOf(type, act, acts)).Select(body => new Call("POST", path, body.ToJsonString()));
        return
        [
            new("PUT", path) { Status = 204 },
            .. updates.Select(update => update with { Status = 204 }),
            read,
            .. updates.Reverse(),
            read,
            new("DELETE", path) { Status = 204 },
            new("GET", path),
        ];
    }

    private static IEnumerable<JsonObject> BodiesOf(string type, string act, string[] acts)
    {
        // A bounded counter gives each node its own rights, so its decrements depend on the node by definition.
        if (type is "bounded-counter" && act is not "inc")
            yield break;

        var hasElements = acts.Contains("add", StringComparer.Ordinal);
        foreach (var fields in FieldsOf(type, act, hasElements))
        {
            var body = JsonNode.Parse($$"""{{{fields}}}""")!.AsObject();
            body["act"] = act;
            if (type.EndsWith("map", StringComparison.Ordinal))
                body["path"] = "key";
            yield return body;
        }
    }

    private static string[] FieldsOf(string type, string act, bool hasElements) => act switch
    {
        "inc" => ["\"by\":5"],
        "dec" => ["\"by\":2"],
        "add" => ["\"element\":\"b\"", "\"element\":\"c\"", "\"element\":\"a\""],
        "remove" when hasElements => ["\"element\":\"a\""],
        "set" => ["\"value\":\"2\"", "\"value\":\"1\""],
        // A dag generates the names of its vertices, except for these two.
        "edge" when type is "dag" => ["\"from\":\"^\",\"to\":\"$\""],
        "edge" => ["\"from\":\"b\",\"to\":\"c\""],
        "edit" => ["\"insert\":\"hello\"", "\"index\":1,\"delete\":3", "\"index\":1,\"insert\":\"a\""],
        "remove" or "reset" or "enable" or "disable" => [""],
        _ => throw new NotSupportedException($"Add the fields of the CRDT operation '{act}' here."),
    };
}
