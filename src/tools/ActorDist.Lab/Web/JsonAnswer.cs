using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Web;

/// <summary>Writes the JSON answers of the lab's own routes.</summary>
internal static class JsonAnswer
{
    /// <summary>Answers with a body.</summary>
    public static Task WriteAsync<T>(HttpContext http, T body) => http.Response.WriteAsJsonAsync(body, PlayerPage.Json, http.RequestAborted);

    /// <summary>Writes an error response.</summary>
    public static Task RefuseAsync(HttpContext http, int status, string error)
    {
        http.Response.StatusCode = status;
        return WriteAsync(http, new { error });
    }

    /// <summary>Runs an action, and answers 409 with the reason if it is not possible.</summary>
    public static async Task DoAsync(HttpContext http, Func<Task> act)
    {
        try
        {
            await act();
            await WriteAsync(http, new { done = true });
        }
        catch (ClusterException e)
        {
            await RefuseAsync(http, StatusCodes.Status409Conflict, Installation.Current.Hint(e.Message));
        }
    }
}
