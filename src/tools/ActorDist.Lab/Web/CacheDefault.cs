using Microsoft.AspNetCore.Builder;

namespace ActorDist.Lab.Web;

/// <summary>Forbids caches to store an answer that has no <c>Cache-Control</c> header.</summary>
internal static class CacheDefault
{
    /// <summary>The header is set last, because the proxy would append a node's value to an existing one.</summary>
    public static void UseCacheDefault(this IApplicationBuilder app) => app.Use(next => http =>
    {
        http.Response.OnStarting(() =>
        {
            http.Response.Headers.TryAdd("Cache-Control", "no-store");
            return Task.CompletedTask;
        });
        return next(http);
    });
}
