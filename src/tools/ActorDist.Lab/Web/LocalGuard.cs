using ActorDist.Dashboard.Page;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Web;

/// <summary>Closes a server of the lab to other machines, and to other sites' pages in a local browser.</summary>
internal static class LocalGuard
{
    public static void UseLocalGuard(this IApplicationBuilder app) => app.Use((http, next) =>
    {
        if (LocalRequests.IsLocal(http) && LocalRequests.HasOwnOrigin(http.Request))
            return next(http);

        http.Response.StatusCode = StatusCodes.Status403Forbidden;
        return http.Response.WriteAsync($"The lab serves only {LocalRequests.Rule}, and no other site's page.", http.RequestAborted);
    });
}
