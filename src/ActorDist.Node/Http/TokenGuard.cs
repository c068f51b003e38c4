using ActorDist.Dashboard.Page;
using ActorDist.Node.Access;
using ActorDist.Node.Configuration;
using ActorDist.Node.Page;

namespace ActorDist.Node.Http;

/// <summary>Requires a token for HTTP requests. A node without a token serves only local callers.</summary>
internal static class TokenGuard
{
    /// <summary>The header in which Otter clients send their token.</summary>
    public const string OtterHeader = "X-Auth-Token";

    /// <summary>Webhook URLs under this path contain their own secret and need no token.</summary>
    public const string WebhookPath = "/v1.0/execute";

    private const string Scheme = "Bearer ";

    /// <summary>Guards every route except the probes, the static files and the execution of webhooks.</summary>
    /// <param name="app">The application.</param>
    /// <param name="tokens">The valid tokens.</param>
    /// <param name="guardsReads">If false, GET, HEAD and OPTIONS need no token.</param>
    public static void UseTokenGuard(this IApplicationBuilder app, AccessTokens tokens, bool guardsReads = true)
    {
        if (tokens.IsEmpty)
        {
            app.Use(ServeLocalCallersAsync);
            return;
        }

        app.Use(async (http, next) =>
        {
            var shown = Shown(http.Request);
            var isRead = IsRead(http.Request.Method);
            var admission = new Admission(tokens.Accept(shown));
            http.Features.Set(admission);
            var isOpen = isRead ? !guardsReads || IsPublic(http.Request.Path) : ExecutesWebhook(http.Request);
            if (isOpen || admission.IsGranted)
            {
                // A read may be an endless stream.
                await using var watch = isRead && !isOpen ? tokens.OnRevoked(shown, http.Abort) : null;
                await next(http);
                return;
            }

            http.Response.Headers.WWWAuthenticate = "Bearer";
            await NodeJson.WriteErrorAsync(
                http, StatusCodes.Status401Unauthorized, "The token is missing or wrong. Send it as Authorization: Bearer TOKEN.");
        });
    }

    /// <summary>Whether a method changes nothing.</summary>
    public static bool IsRead(string method) => HttpMethods.IsGet(method) || HttpMethods.IsHead(method) || HttpMethods.IsOptions(method);

    /// <summary>Matches a webhook URL's whole shape, because the routes of a tenant named "execute" have the same prefix.</summary>
    public static bool ExecutesWebhook(HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && request.Path.StartsWithSegments(WebhookPath, StringComparison.OrdinalIgnoreCase, out var rest)
        && rest.Value?.TrimEnd('/').Split('/') is ["", _, _];

    private static Task ServeLocalCallersAsync(HttpContext http, RequestDelegate next)
    {
        if (LocalRequests.IsLocal(http))
            return next(http);

        const string Error = $"This node has no token, so it serves only {LocalRequests.Rule}. "
            + "To serve others, set actordist.token-file or ACTORDIST_TOKEN.";
        return NodeJson.WriteErrorAsync(http, StatusCodes.Status403Forbidden, Error);
    }

    /// <summary>The probes, the API descriptions and the dashboard's files, which must load before it can ask for a token.</summary>
    private static bool IsPublic(PathString path) => path.Value?.TrimEnd('/') switch
    {
        null or "/alive" or "/ready" or "/caught-up" or "/may-stop" or "/openapi.json" or "/v1.0/openapi.json" => true,
        var other => PageRoutes.Serves(other) || other.StartsWith("/openapi/", StringComparison.Ordinal),
    };

    private static string? Shown(HttpRequest request)
    {
        var header = request.Headers.Authorization.ToString();
        if (header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase))
            return header[Scheme.Length..];

        return request.Headers[OtterHeader].ToString();
    }
}
