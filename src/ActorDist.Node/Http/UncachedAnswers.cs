namespace ActorDist.Node.Http;

/// <summary>
/// Forbids caches to store any answer. Without the header, they may reuse a 200, 300, 404 or 410 (RFC 9110, section 15.1), and Chromium
/// keeps a 300 for ever. The dashboard's files replace the header with their own.
/// </summary>
internal static class UncachedAnswers
{
    /// <summary>Call it before any middleware that can answer.</summary>
    public static void UseUncachedAnswers(this IApplicationBuilder app) => app.Use(next => http =>
    {
        http.Response.Headers.CacheControl = "no-store";
        return next(http);
    });
}
