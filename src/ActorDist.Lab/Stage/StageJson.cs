using ActorDist.Lab.Reports;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Stage;

/// <summary>How the stage's own routes answer.</summary>
internal static class StageJson
{
    /// <summary>Answers with a body.</summary>
    public static Task WriteAsync<T>(HttpContext http, T body) => http.Response.WriteAsJsonAsync(body, PlayerPage.Json, http.RequestAborted);

    /// <summary>Refuses, with the reason.</summary>
    public static Task RefuseAsync(HttpContext http, int status, string error)
    {
        http.Response.StatusCode = status;
        return WriteAsync(http, new { error });
    }
}
