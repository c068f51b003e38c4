using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Web;

/// <summary>
/// Requires the cluster's token for the dashboard routes that the lab answers with its own copy of that token. The nodes check the
/// forwarded routes.
/// </summary>
internal static class OwnRouteGuard
{
    private static readonly PathString[] Routes = ["/lab", "/cluster/overview"];

    public static void UseOwnRouteGuard(this IApplicationBuilder app, string token)
    {
        var expected = Encoding.UTF8.GetBytes($"Bearer {token}");
        app.Use((http, next) =>
        {
            var isOwn = Array.Exists(Routes, route => http.Request.Path.StartsWithSegments(route, StringComparison.OrdinalIgnoreCase));
            var shown = Encoding.UTF8.GetBytes(http.Request.Headers.Authorization.ToString());
            if (!isOwn || CryptographicOperations.FixedTimeEquals(expected, shown))
                return next(http);

            http.Response.Headers.WWWAuthenticate = "Bearer";
            const string Error = "The token is missing or wrong. Send the lab's ACTORDIST_TOKEN as Authorization: Bearer TOKEN.";
            return JsonAnswer.RefuseAsync(http, StatusCodes.Status401Unauthorized, Error);
        });
    }
}
