using ActorDist.Node.Access;

namespace ActorDist.Node.Http;

/// <summary>Requires a token for HTTP requests, if the node has one.</summary>
public static class TokenGuard
{
    /// <summary>The header in which Otter clients send their token.</summary>
    public const string OtterHeader = "X-Auth-Token";

    /// <summary>Webhook URLs under this path contain their own secret and need no token.</summary>
    internal const string WebhookPath = "/v1.0/execute";

    private const string Scheme = "Bearer ";

    /// <summary>
    /// Requires the token for all methods except GET, HEAD and OPTIONS. Webhook URLs contain their own secret and are exempt.
    /// </summary>
    /// <param name="app">The application.</param>
    /// <param name="token">The token. Empty disables the check, which the settings allow only on loopback.</param>
    public static void UseTokenGuard(this IApplicationBuilder app, string token) => app.UseTokenGuard(AccessTokens.Of(token));

    /// <summary>Guards the same routes with tokens that may change.</summary>
    public static void UseTokenGuard(this IApplicationBuilder app, AccessTokens tokens) => app.UseTokenGuard(tokens, guardsReads: false);

    /// <summary>Optionally guards reads too, except health checks and static files.</summary>
    internal static void UseTokenGuard(this IApplicationBuilder app, AccessTokens tokens, bool guardsReads)
    {
        if (tokens.IsEmpty)
        {
            return;
        }

        app.Use(async (http, next) =>
        {
            var (shown, path, isRead) = (Shown(http.Request), http.Request.Path, IsRead(http.Request.Method));
            var admission = new Admission(tokens.Accept(shown));
            http.Features.Set(admission);
            var isOpen = isRead
                ? !guardsReads || IsPublic(path)
                : path.StartsWithSegments(WebhookPath, StringComparison.OrdinalIgnoreCase);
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

    /// <summary>Health checks, API descriptions and the dashboard's files, which must load before it can ask for a token.</summary>
    private static bool IsPublic(PathString path) => path.Value?.TrimEnd('/') switch
    {
        null or "" or "/alive" or "/ready" or "/caught-up" or "/may-stop" or "/document" or "/api" or "/v1.0/openapi.json" => true,
        var other => other.StartsWith("/openapi/", StringComparison.Ordinal) || (other.LastIndexOf('/') == 0 && Path.HasExtension(other)),
    };

    private static string? Shown(HttpRequest request) =>
        request.Headers.Authorization.ToString() is var header && header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) ? header[Scheme.Length..]
        : request.Headers[OtterHeader].ToString() is { Length: > 0 } otter ? otter
        : null;
}
