using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Web;

/// <summary>
/// Accepts only requests with a loopback Host header and no foreign Origin. This blocks cross-site requests and DNS rebinding.
/// </summary>
internal static class StageGuard
{
    /// <summary>Guards every route.</summary>
    public static void UseStageGuard(this IApplicationBuilder app) => app.Use((http, next) =>
    {
        var (host, origin) = (http.Request.Host, http.Request.Headers.Origin.ToString());
        var isHere = string.Equals(host.Host, "localhost", StringComparison.OrdinalIgnoreCase)
            || (IPAddress.TryParse(host.Host, out var address) && IPAddress.IsLoopback(address));
        if (isHere && (origin.Length == 0 || string.Equals(origin, $"{http.Request.Scheme}://{host}", StringComparison.OrdinalIgnoreCase)))
            return next(http);
        http.Response.StatusCode = StatusCodes.Status403Forbidden;
        return http.Response.WriteAsync("The lab serves its own page on this machine only.");
    });
}
