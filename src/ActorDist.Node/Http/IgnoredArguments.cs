using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Text.Json.Nodes;
using ActorDist.Node.Http.Description;
using Microsoft.AspNetCore.Http.Features;

namespace ActorDist.Node.Http;

/// <summary>Rejects a write with a condition or argument that its route would ignore. Parameters that mean nothing, such as a trace ID, pass.</summary>
internal static class IgnoredArguments
{
    /// <summary>
    /// The size in bytes up to which a body counts as empty, because some clients send <c>{}</c> or <c>null</c> instead of none.
    /// </summary>
    private const int LongestEmptyBody = 4;

    private static readonly string[] Conditions = ["If-Match", "If-None-Match", "If-Unmodified-Since", "Quorum-Context"];

    /// <summary>Names that change a write on another route, in pbm, or in etcd, Consul, Riak, Redis or Kubernetes.</summary>
    private static readonly FrozenSet<string> Meaningful = FrozenSet.Create(
        StringComparer.Ordinal,
        "cas", "version", "revision", "etag", "expected", "expectedversion", "expectedvalue", "resourceversion", "nx", "xx",
        "ifversion", "ifmatch", "ifnonematch", "ifabsent", "ifexists", "ifnotexists", "ifvalue", "ifnotmodified", "ifunmodifiedsince",
        "prevexist", "previndex", "prevvalue", "acquire", "release", "context", "vclock", "ttl", "lease", "expires", "dryrun",
        "idempotencykey", "recurse", "recursive", "prefix", "operation", "w", "pw", "dw", "value", "delta", "by", "amount", "change", "wait");

    private static readonly FrozenSet<string> LevelNames = FrozenSet.Create(
        StringComparer.Ordinal,
        "r", "w", "pr", "read", "write", "level", "readlevel", "writelevel", "cl", "acks", "quorum", "majority", "consistent",
        "consistency", "consistencylevel", "readconsistency", "writeconsistency", "readconcern", "writeconcern");

    /// <summary>Runs after routing. It also explains a path that no route matches.</summary>
    public static void UseArgumentGuard(this IApplicationBuilder app)
    {
        var routes = new ConcurrentDictionary<RouteEndpoint, Inputs?>();
        app.Use((http, next) => http.GetEndpoint() switch
        {
            null => NodeJson.WriteErrorAsync(
                http, StatusCodes.Status404NotFound, "No route has this path. Write a slash in a name as %2F. /api lists the routes."),
            RouteEndpoint route when http.Request.QueryString.HasValue && MisnamedLevel(http.Request, route) is { } error =>
                NodeJson.WriteErrorAsync(http, StatusCodes.Status400BadRequest, $"{error} Nothing was done."),
            RouteEndpoint route when !TokenGuard.IsRead(http.Request.Method) && routes.GetOrAdd(route, InputsOf, http) is { } inputs =>
                !inputs.TakesBody && http.Request.ContentLength is null && http.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: true }
                    ? CheckChunkedAsync(http, next, inputs)
                    : CheckAsync(http, next, inputs, http.Request.ContentLength),
            _ => next(http),
        });
    }

    /// <summary>Ignoring a misnamed level would run a read or write at another one. A route without a level is local.</summary>
    private static string? MisnamedLevel(HttpRequest request, RouteEndpoint route)
    {
        if (route.Metadata.GetMetadata<RouteDescription>() is not { Capability: "crdts" or "documents" } described)
            return null;
        var level = described.Inputs.Select(input => input.Name).FirstOrDefault(name => name is "r" or "w");
        if (level is not null && request.Query.ContainsKey(level))
            return null;
        var advice = level is null ? "It has no consistency level." : $"Set the consistency level with ?{level}=local, majority or all.";
        return request.Query.Where(pair => LevelNames.Contains(Plain(pair.Key)))
            .Where(pair => level is not null || Plain($"{pair.Value}") is not "local")
            .Select(pair => $"This route does not support the parameter '{pair.Key}'. {advice}").FirstOrDefault();
    }

    private static Task CheckAsync(HttpContext http, RequestDelegate next, Inputs inputs, long? bodyLength) =>
        inputs.Ignored(http.Request, bodyLength) is { } error
            ? NodeJson.WriteErrorAsync(http, StatusCodes.Status400BadRequest, $"{error} Nothing was done.")
            : next(http);

    /// <summary>Checks a body of unknown length, as .NET's JsonContent sends, by reading its start without consuming it.</summary>
    private static async Task CheckChunkedAsync(HttpContext http, RequestDelegate next, Inputs inputs)
    {
        try
        {
            var start = await RequestBody.ReadAtLeastAsync(http.Request, LongestEmptyBody + 1);
            var length = start.Length;
            http.Request.BodyReader.AdvanceTo(start.Start);
            await CheckAsync(http, next, inputs, length);
        }
        catch (RefusedRequestException refused)
        {
            await NodeJson.WriteErrorAsync(http, refused.Status, refused.Message);
        }
    }

    /// <returns>Null for an application's own route, which may read inputs that it does not declare, and for webhooks, whose senders add their own.</returns>
    private static Inputs? InputsOf(RouteEndpoint route, HttpContext http)
    {
        if (route.Metadata.GetMetadata<RouteDescription>() is { } described)
        {
            if (described.Capability is not ("backups" or "cluster" or "crdts" or "distributed-data" or "documents" or "faults" or "quorum"
                or "recipes" or "registers" or "replicas" or "requests" or "transactions"))
            {
                return null;
            }

            var fields = described.Body is { } body && body != RouteDescription.Bytes ? NodeJson.Answers.GetTypeInfo(body).Properties : [];
            return new Inputs(described.Inputs, [.. fields.Select(field => field.Name)], TakesBody: described.Body is not null);
        }

        if (TokenGuard.ExecutesWebhook(http.Request))
            return null;
        var operation = http.RequestServices.GetRequiredService<EndpointDataSource>().Endpoints
            .Select(each => each.Metadata.GetMetadata<WrittenDescription>()?.Read()["paths"]![OpenApiDocument.PathOf(route)]?[http.Request.Method.ToLowerInvariant()])
            .OfType<JsonObject>().FirstOrDefault();
        var declared = (operation?["parameters"]?.AsArray() ?? []).Where(input => (string?)input!["in"] is "query" or "header")
            .Select(input => new RouteInput((string)input!["name"]!, "", IsHeader: (string?)input["in"] is "header"));
        var written = operation?["requestBody"]?["content"]?["application/json"]?["schema"]?["properties"]?.AsObject() ?? [];
        return operation is null ? null : new Inputs([.. declared], [.. written.Select(field => field.Key)], TakesBody: true);
    }

    private static string Plain(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    private sealed record Inputs(IReadOnlyList<RouteInput> Declared, string[] BodyFields, bool TakesBody)
    {
        private string Supported => Declared.Count == 0
            ? "It takes no parameters or conditions."
            : $"It takes {string.Join(", ", Declared.Select(input => input.IsHeader ? $"the header {input.Name}" : $"?{input.Name}"))}.";

        public string? Ignored(HttpRequest request, long? bodyLength)
        {
            foreach (var header in Conditions)
            {
                if (request.Headers.ContainsKey(header) && !Declares(header, isHeader: true))
                    return $"This route does not support the header {header}. {Supported}";
            }

            return !TakesBody && bodyLength > LongestEmptyBody ? $"This route takes no body. {Supported}"
                : request.QueryString.HasValue ? request.Query.Keys.Select(IgnoredParameter).FirstOrDefault(error => error is not null)
                : null;
        }

        private string? IgnoredParameter(string name) => Declares(name, isHeader: false) ? null
            : Array.Find(BodyFields, field => string.Equals(Plain(field), Plain(name), StringComparison.Ordinal)) is { } field
                ? $"Send '{field}' in the JSON body, not in the query."
            : Meaningful.Contains(Plain(name)) ? $"This route does not support the parameter '{name}'. {Supported}"
            : null;

        private bool Declares(string name, bool isHeader) =>
            Declared.Any(input => input.IsHeader == isHeader && string.Equals(input.Name, name, StringComparison.OrdinalIgnoreCase));
    }
}
