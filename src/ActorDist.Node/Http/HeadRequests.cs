namespace ActorDist.Node.Http;

/// <summary>Serves HEAD with the GET handlers (RFC 9110, section 9.3.2). The server discards the body.</summary>
internal static class HeadRequests
{
    private static readonly object Mark = new();

    /// <summary>Routes HEAD requests as GET.</summary>
    public static void UseHeadRequests(this IApplicationBuilder app) => app.Use((http, next) =>
    {
        if (HttpMethods.IsHead(http.Request.Method))
        {
            http.Request.Method = HttpMethods.Get;
            http.Items[Mark] = true;
        }

        return next(http);
    });

    /// <summary>Whether the original method was HEAD. A streaming handler must then stop after the headers.</summary>
    public static bool IsHead(HttpContext http) => http.Items.ContainsKey(Mark);
}
