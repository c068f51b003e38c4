using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

[Collection(nameof(ThreeNodes))]
public sealed partial class ExplicitNullSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    /// <summary>Fields that have no default with an effect: leaving one out either does nothing, or is an error of its own.</summary>
    private static readonly Dictionary<string, string> WithoutDefault = new(StringComparer.Ordinal)
    {
        ["/v1/crdts/{type}/{name}"] = "value path field",
        ["/v1/documents/{name}/edits"] = "cursor id",
        ["/v1/faults"] = "nodes over delay jitter rate loss",
        ["/v1/faults/process"] = "for",
        ["/v1/faults/node"] = "rules.delay rules.jitter rules.rate rules.loss",
        ["/v1/faults/node/process"] = "for",
        ["/v1/recipes/{kind}/{name}/{operation}"] = "items",
        ["/v1/replicas"] = "add remove cancel force",
        ["/v1/transactions"] = "name success failure clockBoundMs success.get success.put success.increment success.append success.delete "
            + "success.value failure.get failure.put failure.increment failure.append failure.delete failure.value",
    };

    /// <summary>An operation that uses the field, and the CRDT type if it matters.</summary>
    private static readonly Dictionary<string, (string Fields, string Type)> Uses = new(StringComparer.Ordinal)
    {
        ["by"] = ("""{"act":"dec"}""", "pncounter"),
        ["element"] = ("""{"act":"remove","path":"a","field":"set"}""", "map"),
        ["index"] = ("""{"act":"edit"}""", "text"),
        ["delete"] = ("""{"act":"edit"}""", "text"),
        ["insert"] = ("""{"act":"edit"}""", "text"),
        ["from"] = ("""{"act":"add","shape":"slow"}""", "dag"),
        ["to"] = ("""{"act":"add","shape":"slow"}""", "dag"),
        ["a"] = ("""{"shape":"bridge"}""", ""),
        ["b"] = ("""{"shape":"bridge"}""", ""),
        ["commitWait"] = ("""{"clockBoundMs":1}""", ""),
        ["delta"] = ("""{"increment":"nulls"}""", ""),
    };

    /// <summary>The Otter API is left out, because its reader checks each field's type by Otter's schemas.</summary>
    [Fact]
    public async Task Every_field_of_every_json_body_rejects_null_unless_it_has_no_default()
    {
        var document = (await SendAsync("GET", "/openapi.json", body: null)).Json;
        List<string> faults = [];
        var tried = 0;
        foreach (var (path, item) in document["paths"]!.AsObject().Where(each => each.Key.StartsWith("/v1/", StringComparison.Ordinal)))
        {
            var exempt = WithoutDefault.GetValueOrDefault(path, "").Split(' ');
            foreach (var (method, operation) in item!.AsObject())
            {
                if (operation!["requestBody"]?["content"]?["application/json"]?["schema"] is not { } schema)
                    continue;

                foreach (var (field, body) in BodiesWithOneNull(schema).Where(each => !exempt.Contains(each.Field, StringComparer.Ordinal)))
                {
                    tried++;
                    var reply = await SendAsync(method.ToUpperInvariant(), Route(path, field), body.ToJsonString());
                    var named = $"'{field.Replace(".", "[0].", StringComparison.Ordinal)}' ";
                    var cause = $"{reply.Error}".Split(named).ElementAtOrDefault(1)?.Split("The body must be like")[0];
                    if (reply.Status != 400 || cause?.Contains("null", StringComparison.OrdinalIgnoreCase) != true)
                        faults.Add($"{method} {path} {body.ToJsonString()}: {reply.Status} {reply.Error}");
                }
            }
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
        Assert.True(tried > 60, $"only {tried} fields were tried");
    }

    [Fact]
    public async Task A_null_amount_changes_nothing_and_unused_fields_may_be_null()
    {
        const string Counter = "/v1/crdts/pncounter/nulls-counted";
        const string Unused = "\"value\":null,\"from\":null,\"to\":null,\"index\":null,\"delete\":null,\"insert\":null,\"path\":null";
        Assert.Equal(204, (await SendAsync("POST", Counter, $$"""{"act":"inc","by":100,"element":null,{{Unused}}}""")).Status);
        const string Add = $$"""{"act":"add","element":"a","by":null,{{Unused}}}""";
        Assert.Equal(204, (await SendAsync("POST", "/v1/crdts/orset/nulls-set", Add)).Status);
        const string Put = """{"success":[{"put":"nulls-put","value":"a","get":null,"delta":null}],"failure":null}""";
        Assert.Equal(200, (await SendAsync("POST", "/v1/transactions", Put)).Status);

        Assert.Equal(400, (await SendAsync("POST", Counter, """{"act":"dec","By":null}""")).Status);

        Assert.Equal(100, (int?)(await SendAsync("GET", Counter, body: null)).Json["value"]);
    }

    private static IEnumerable<(string Field, JsonObject Body)> BodiesWithOneNull(JsonNode schema)
    {
        foreach (var (name, field) in schema["properties"]!.AsObject())
        {
            var body = Smallest(schema);
            foreach (var (used, value) in JsonNode.Parse(Uses.GetValueOrDefault(name).Fields ?? "{}")!.AsObject())
            {
                if (schema["properties"]![used] is not null)
                    body[used] = value!.DeepClone();
            }

            body[name] = null;
            yield return (name, body);

            if (field!["items"]?["properties"] is null)
                continue;
            foreach (var (inner, item) in BodiesWithOneNull(field["items"]!))
            {
                var outer = Smallest(schema);
                outer[name] = new JsonArray(item);
                yield return ($"{name}.{inner}", outer);
            }
        }
    }

    /// <summary>An object with only the required fields.</summary>
    private static JsonObject Smallest(JsonNode schema)
    {
        var body = new JsonObject();
        foreach (var name in (schema["required"]?.AsArray() ?? []).Select(each => (string)each!))
        {
            var type = $"{schema["properties"]![name]!["type"]}";
            if (type.Contains("integer", StringComparison.Ordinal))
                body[name] = 1;
            else
                body[name] = type.Contains("array", StringComparison.Ordinal) ? new JsonArray() : "x";
        }

        return body;
    }

    private static string Route(string path, string field) => Parameter().Replace(path, match => match.Value switch
    {
        "{type}" => Uses.GetValueOrDefault(field).Type ?? "pncounter",
        "{kind}" => "lock",
        "{operation}" => "acquire",
        _ => "nulls",
    });

    [GeneratedRegex(@"\{\w+\}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Parameter();

    private Task<Reply> SendAsync(string method, string route, string? body)
    {
        string[] keyed = ["/v1/crdts/", "/v1/transactions", "/v1/registers/", "/v1/recipes/lock/"];
        var takesKey = method is "POST" && keyed.Any(prefix => route.StartsWith(prefix, StringComparison.Ordinal));
        return NodeHttp.SendAsync(
            new HttpMethod(method),
            new Uri(Cluster.Nodes[0].Spec.Http, route),
            body is null ? null : new StringContent(body),
            RealCluster.Deadline,
            Cancellation,
            ("Idempotency-Key", takesKey ? $"{Guid.NewGuid()}" : null));
    }
}
