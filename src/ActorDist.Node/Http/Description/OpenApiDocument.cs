using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.WebUtilities;

namespace ActorDist.Node.Http.Description;

/// <summary>Generates an OpenAPI 3.1 document from route metadata.</summary>
internal static partial class OpenApiDocument
{
    private const string Problem = "Problem";
    private const int KeyRequired = StatusCodes.Status428PreconditionRequired;

    /// <summary>Generates the document. Routes without a description are skipped.</summary>
    public static JsonObject Of(string title, IReadOnlyList<RouteEndpoint> routes)
    {
        var paths = new JsonObject();
        foreach (var route in routes.OrderBy(PathOf, StringComparer.Ordinal))
        {
            if (route.Metadata.GetMetadata<RouteDescription>() is not { } description)
                continue;
            var path = PathOf(route);
            if (paths[path] is not JsonObject item)
                paths[path] = item = [];
            foreach (var method in route.Metadata.GetRequiredMetadata<IHttpMethodMetadata>().HttpMethods)
                item[method.ToLowerInvariant()] = Operation(path, method, description);
        }

        var document = new JsonObject
        {
            ["openapi"] = "3.1.0",
            ["info"] = new JsonObject { ["title"] = title, ["version"] = "1" },
            ["security"] = new JsonArray(new JsonObject { ["token"] = new JsonArray() }, new JsonObject()),
            ["paths"] = paths,
            ["components"] = new JsonObject
            {
                ["securitySchemes"] = new JsonObject
                {
                    ["token"] = new JsonObject { ["type"] = "http", ["scheme"] = "bearer", ["description"] = "Required if the node has a token." },
                },
                ["schemas"] = new JsonObject { [Problem] = BodySchemas.Problem() },
            },
        };
        AddRepeatRules(document, routes, Problem);
        return WithGuards(document, Problem);
    }

    /// <summary>Adds the <see cref="RepeatRule"/> of each route to its operation, if the document has that operation.</summary>
    /// <param name="document">The document to change.</param>
    /// <param name="routes">The node's routes.</param>
    /// <param name="schema">The name of the document's error schema.</param>
    public static void AddRepeatRules(JsonObject document, IEnumerable<RouteEndpoint> routes, string schema)
    {
        foreach (var route in routes)
        {
            if (route.Metadata.GetMetadata<RepeatRule>() is not { } rule)
                continue;
            var method = route.Metadata.GetRequiredMetadata<IHttpMethodMetadata>().HttpMethods.Single().ToLowerInvariant();
            if (document["paths"]![PathOf(route)]?[method] is not JsonObject operation)
                continue;

            operation["description"] = $"{operation["description"]} {rule.Description}".TrimStart();
            operation["x-repeat"] = JsonNamingPolicy.KebabCaseLower.ConvertName(rule.Kind.ToString());
            if (rule.Kind is RepeatKind.NeedsKey or RepeatKind.Depends)
                operation["responses"]![Text(KeyRequired)] = Error(KeyRequired, schema);
            if (rule.Kind is RepeatKind.NeedsKey)
                RequireKey(document, operation["parameters"]!.AsArray());
        }
    }

    /// <summary>Adds to each operation the errors that come before its handler: token, origin, host and body size.</summary>
    /// <param name="document">The document to change.</param>
    /// <param name="schema">The name of its error schema.</param>
    public static JsonObject WithGuards(JsonObject document, string schema)
    {
        foreach (var (method, operation) in document["paths"]!.AsObject().SelectMany(path => path.Value!.AsObject()))
        {
            // Repeat the security requirement on each operation, because some client generators ignore the document's default.
            operation!["security"] ??= document["security"]!.DeepClone();
            foreach (var status in method is "get" ? [400, 401, 421, 503] : (int[])[400, 401, 403, 413, 421, 503])
                operation["responses"]![Text(status)] ??= Error(status, schema);
        }

        return document;
    }

    /// <summary>The route's path template without constraints.</summary>
    public static string PathOf(RouteEndpoint route) => Constraint().Replace(route.RoutePattern.RawText!, "}");

    private static void RequireKey(JsonObject document, JsonArray parameters)
    {
        for (var i = 0; i < parameters.Count; i++)
        {
            // A reference cannot override a field of the shared parameter, so copy that.
            if ((string?)parameters[i]!["$ref"] is "#/components/parameters/IdempotencyKey")
                parameters[i] = document["components"]!["parameters"]!["IdempotencyKey"]!.DeepClone();
            if ((string?)parameters[i]!["name"] is RegisterHeaders.IdempotencyKeyName)
                parameters[i]!["required"] = true;
        }
    }

    private static JsonObject Operation(string path, string method, RouteDescription description)
    {
        var operation = new JsonObject
        {
            ["tags"] = new JsonArray(description.Capability),
            ["summary"] = description.Summary,
            ["operationId"] = $"{method.ToLowerInvariant()}{Separators().Replace(path, "-")}".TrimEnd('-'),
            ["parameters"] = new JsonArray([.. Parameters(path, description)]),
        };
        if (description.Body is { } body)
            operation["requestBody"] = new JsonObject { ["content"] = Content([body], isAnswer: false, isStream: false) };
        if (path is "/alive" or "/ready" or "/caught-up" or "/may-stop")
            operation["security"] = new JsonArray();

        var answers = new JsonObject();
        foreach (var same in description.OtherAnswers.Prepend((Status: description.Status, Body: description.Answer)).GroupBy(each => each.Status, each => each.Body))
        {
            var answer = answers[Text(same.Key)] = new JsonObject { ["description"] = ReasonPhrases.GetReasonPhrase(same.Key) };
            if (same.OfType<Type>().ToArray() is [_, ..] types)
                answer["content"] = Content(types, isAnswer: true, description.IsStream);
        }

        foreach (var refusal in description.Refusals.Concat(description.Inputs.Contains(RouteInput.IdempotencyKey) ? [422] : []))
            answers[Text(refusal)] ??= Error(refusal, Problem);
        operation["responses"] = answers;
        return operation;
    }

    private static IEnumerable<JsonNode> Parameters(string path, RouteDescription description) =>
    [
        .. Parameter().Matches(path).Select(part => new JsonObject
        {
            ["name"] = part.Groups["name"].Value,
            ["in"] = "path",
            ["required"] = true,
            ["schema"] = new JsonObject { ["type"] = "string" },
        }),
        .. description.Inputs.Select(input =>
        {
            var schema = new JsonObject { ["type"] = input.Type };
            if (input.Values.Count > 0)
                schema["enum"] = new JsonArray([.. input.Values.Select(value => (JsonNode)value)]);
            return new JsonObject
            {
                ["name"] = input.Name,
                ["in"] = input.IsHeader ? "header" : "query",
                ["description"] = input.Description,
                ["schema"] = schema,
            };
        }),
    ];

    private static JsonObject Content(Type[] types, bool isAnswer, bool isStream)
    {
        var content = new JsonObject();
        foreach (var type in types)
        {
            var media = isStream ? "text/event-stream" : type == RouteDescription.Bytes ? "application/octet-stream" : "application/json";
            var schema = type == RouteDescription.Bytes ? new JsonObject() : BodySchemas.Of(type, isAnswer);
            if (content[media]?["schema"] is JsonObject first)
                BodySchemas.AddKind(first, schema);
            else
                content[media] = new JsonObject { ["schema"] = schema };
        }

        return content;
    }

    private static JsonObject Error(int status, string schema) => new()
    {
        ["description"] = ReasonPhrases.GetReasonPhrase(status),
        ["content"] = new JsonObject
        {
            ["application/json"] = new JsonObject { ["schema"] = new JsonObject { ["$ref"] = $"#/components/schemas/{schema}" } },
        },
    };

    private static string Text(int status) => status.ToString(CultureInfo.InvariantCulture);

    [GeneratedRegex(@":[^}]*\}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Constraint();

    [GeneratedRegex(@"\{(?<name>[^}]*)\}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Parameter();

    [GeneratedRegex(@"[^A-Za-z0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Separators();
}
