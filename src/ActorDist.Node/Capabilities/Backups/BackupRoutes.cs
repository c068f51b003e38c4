using System.Text.RegularExpressions;
using ActorDist.Cluster.Backups;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Http;

/// <summary>
/// The HTTP routes that start a backup and report its status. Backups are stored by name in the backup folder of the serving node.
/// </summary>
public static partial class BackupRoutes
{
    private const string Route = "/v1/backups/{name}";

    /// <summary>Maps /v1/backups.</summary>
    public static void MapBackupRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(Route, Serve(ShowAsync)).WithMetadata(new RouteDescription("backups", "Returns the status of a backup on this node.")
        {
            Answer = typeof(BackupJson.BackupBody),
            Refusals = [404],
        });
        routes.MapPut(Route, Serve(StartAsync)).WithMetadata(RepeatRule.Harmless, new RouteDescription(
            "backups", "Starts a backup of the cluster on this node. If the name exists, returns 200 with alreadyExisted and starts nothing.")
        {
            Answer = typeof(BackupJson.BackupBody),
            Status = StatusCodes.Status202Accepted,
            Refusals = [409],
            OtherAnswers = [(200, typeof(BackupJson.BackupBody))],
        });

        RequestDelegate Serve(Func<HttpContext, BackupJobs, Task> serve) => RefusedRequestException.Answered(routes.ServiceProvider, serve);
    }

    private static Task ShowAsync(HttpContext http, BackupJobs jobs)
    {
        var name = Name(http);
        return WriteAsync(
            http, StatusCodes.Status200OK, jobs.Find(name) ?? throw new RefusedRequestException(StatusCodes.Status404NotFound, $"This node has no backup '{name}'."));
    }

    private static Task StartAsync(HttpContext http, BackupJobs jobs)
    {
        var name = Name(http);
        var job = jobs.Start(name);
        return string.Equals(job.Name, name, StringComparison.Ordinal)
            ? WriteAsync(http, job.Stage == BackupStage.Written ? StatusCodes.Status200OK : StatusCodes.Status202Accepted, job)
            : throw new RefusedRequestException(
                StatusCodes.Status409Conflict, $"This node is still writing the backup '{job.Name}'. Retry when it has finished.");
    }

    private static Task WriteAsync(HttpContext http, int status, BackupJob job) => NodeJson.WriteAsync(http, status, new BackupJson.BackupBody(
        job.Name,
        job.Stage.ToString().ToLowerInvariant(),
        job.Report?.Registers ?? job.Progress.Registers,
        job.Report?.Objects ?? job.Progress.Objects,
        job.Report?.Replicated ?? job.Progress.Replicated,
        job.Report?.Began,
        job.Report?.Ended,
        job.Report?.Missing,
        job.Error)
    {
        WrittenAt = job.Stage == BackupStage.Written
            ? new DateTimeOffset(File.GetLastWriteTimeUtc(http.RequestServices.GetRequiredService<BackupFolder>().PathOf(job.Name)))
            : null,
        AlreadyExisted = HttpMethods.IsPut(http.Request.Method) ? job.Stage == BackupStage.Written : null,
        IsSnapshot = job.Report?.IsSnapshot,
        IsResendSafe = job.Report?.IsResendSafe,
    });

    /// <summary>Accepts only a plain file name, so that an HTTP caller cannot write outside the backup folder.</summary>
    private static string Name(HttpContext http) => (string)http.Request.RouteValues["name"]! is var name && Word().IsMatch(name)
        ? name
        : throw RefusedRequestException.BadRequest(
            "A backup name must have 1 to 64 letters, digits, dots, dashes or underscores, and must not start with a dot.");

    [GeneratedRegex(@"\A[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 100)]
    private static partial Regex Word();
}
