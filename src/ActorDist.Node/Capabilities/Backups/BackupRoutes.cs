using System.Text.RegularExpressions;
using ActorDist.Cluster.Backups;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary>
/// The HTTP routes that start, show, list, download and delete backups. Backups are stored by name on the serving node.
/// </summary>
internal static partial class BackupRoutes
{
    private const string Route = "/v1/backups/{name}";
    private const string AllowPartial = "allow-partial";
    private const string Hash = "sha256";
    private const int HashDigits = 64;

    /// <summary>How long a PUT waits for its backup, so that a script which only checks the status learns of a failure.</summary>
    private static readonly TimeSpan FailureWait = TimeSpan.FromSeconds(20);

    /// <summary>Maps /v1/backups.</summary>
    public static void MapBackupRoutes(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(Route, Serve(ShowAsync)).WithMetadata(new RouteDescription("backups", "Returns the status of a backup on this node.")
        {
            Answer = typeof(BackupJson.BackupBody),
            Refusals = [404],
        });
        routes.MapPut(Route, Serve(StartAsync)).WithMetadata(RepeatRule.Harmless, new RouteDescription(
            "backups",
            "Starts a backup of the cluster on this node, and waits up to 20 s for it. "
            + "A failed backup gets 409, and so does an existing name unless the request is a retry.",
            RouteInput.Switch(AllowPartial, "Keeps the backup even if a node did not take part, so that writes may be missing."),
            RouteInput.Header(RegisterHeaders.IdempotencyKeyName, "Identifies a retry, for as long as this node has the file."))
        {
            Answer = typeof(BackupJson.BackupBody),
            Status = StatusCodes.Status202Accepted,
            Refusals = [409],
            OtherAnswers = [(200, typeof(BackupJson.BackupBody))],
        });

        // A POST, because the file holds the secrets of webhooks. It requires the token even if reads do not.
        routes.MapPost(Route + "/download", Serve(DownloadAsync)).WithMetadata(RepeatRule.Harmless, new RouteDescription(
            "backups", "Waits until a backup on this node is written, and returns its file. A failed backup gets 409.")
        {
            Answer = RouteDescription.Bytes,
            Refusals = [404, 409],
        });

        routes.MapGet("/v1/backups", ListAsync).WithMetadata(new RouteDescription("backups", "Lists the backups on this node.")
        {
            Answer = typeof(BackupJson.BackupListBody),
        });
        routes.MapDelete(Route, Serve(DeleteAsync)).WithMetadata(RepeatRule.Harmless, new AdministrationWrite(), new RouteDescription(
            "backups",
            "Deletes a backup from this node. One that is being written, or differs from the given hash, gets 409.",
            RouteInput.Query(Hash, "The SHA-256 hash of your copy, in hexadecimal."),
            RouteInput.Header(RegisterHeaders.IdempotencyKeyName, "Keeps a late retry from deleting a newer backup of the same name."))
        {
            Status = StatusCodes.Status204NoContent,
            Refusals = [404, 409],
        });

        RequestDelegate Serve(Func<HttpContext, BackupJobs, Task> serve) => RefusedRequestException.Answered(routes.ServiceProvider, serve);
    }

    private static Task ShowAsync(HttpContext http, BackupJobs jobs)
    {
        var name = Name(http);
        return WriteAsync(http, StatusCodes.Status200OK, jobs.Find(name) ?? throw Absent(name));
    }

    private static Task ListAsync(HttpContext http) => NodeJson.WriteAsync(
        http, StatusCodes.Status200OK, new BackupJson.BackupListBody(http.RequestServices.GetRequiredService<BackupFolder>().List()));

    private static async Task DeleteAsync(HttpContext http, BackupJobs jobs)
    {
        var name = Name(http);
        string? hash = http.Request.Query[Hash];
        if (hash is null && http.Request.Query.Keys.FirstOrDefault(MayNameHash) is { } misspelt)
            throw RefusedRequestException.BadRequest($"This route does not support the parameter '{misspelt}'. Pass ?{Hash} instead.");
        if (hash is not null && (hash.Length != HashDigits || !hash.All(char.IsAsciiHexDigit)))
            throw RefusedRequestException.BadRequest($"{Hash} must have {HashDigits} hexadecimal digits.");
        if (jobs.Find(name) is { Stage: BackupStage.Writing })
            throw new RefusedRequestException(StatusCodes.Status409Conflict, $"The backup '{name}' is still being written.");

        try
        {
            if (!await http.RequestServices.GetRequiredService<BackupFolder>().DeleteAsync(name, hash))
                throw Absent(name);
        }
        catch (BackupException conflict)
        {
            throw new RefusedRequestException(StatusCodes.Status409Conflict, conflict.Message);
        }

        http.Response.StatusCode = StatusCodes.Status204NoContent;
    }

    /// <summary>If such a parameter were ignored, the backup would be deleted although its copy was never compared.</summary>
    private static bool MayNameHash(string parameter) =>
        Array.Exists(["sha", "md5", "hash", "sum", "digest"], part => parameter.Contains(part, StringComparison.OrdinalIgnoreCase));

    private static async Task StartAsync(HttpContext http, BackupJobs jobs)
    {
        var name = Name(http);
        var key = RequiredKeys.IsDeclined(http.Request) ? null : RegisterHeaders.IdempotencyKey(http.Request);
        var given = http.Request.Query[AllowPartial];
        var allowsPartial = QuerySwitch.Of(given)
            ?? throw RefusedRequestException.BadRequest($"{AllowPartial} must be true or false; it is '{given}'.");
        var job = Start(jobs, name, key, allowsPartial);
        RegisterHeaders.MarkReplay(http.Response, job.IsReplay);
        if (job.Stage == BackupStage.Written)
        {
            await WriteAsync(http, StatusCodes.Status200OK, job);
            return;
        }

        await Task.WhenAny(jobs.WaitAsync(name, http.RequestAborted), Task.Delay(FailureWait, http.RequestAborted));
        await WriteAsync(http, StatusCodes.Status202Accepted, Unfailed(jobs.Find(name) ?? throw Absent(name)));
    }

    private static BackupJob Start(BackupJobs jobs, string name, string? key, bool allowsPartial)
    {
        try
        {
            return jobs.Start(name, key, allowsPartial);
        }
        catch (BackupException conflict)
        {
            throw new RefusedRequestException(StatusCodes.Status409Conflict, conflict.Message);
        }
    }

    private static async Task DownloadAsync(HttpContext http, BackupJobs jobs)
    {
        var name = Name(http);
        _ = Unfailed(await jobs.WaitAsync(name, http.RequestAborted) ?? throw Absent(name));

        // With the length, a client notices a broken transfer.
        await using var file = File.OpenRead(http.RequestServices.GetRequiredService<BackupFolder>().PathOf(name));
        http.Response.ContentType = "application/octet-stream";
        http.Response.ContentLength = file.Length;
        await file.CopyToAsync(http.Response.Body, http.RequestAborted);
    }

    private static BackupJob Unfailed(BackupJob job) => job.Stage == BackupStage.Failed
        ? throw new RefusedRequestException(StatusCodes.Status409Conflict, $"The backup '{job.Name}' has failed. {job.Error}")
        : job;

    private static RefusedRequestException Absent(string name) => new(StatusCodes.Status404NotFound, $"This node has no backup '{name}'.");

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
        AlreadyExisted = HttpMethods.IsPut(http.Request.Method) ? status == StatusCodes.Status200OK : null,
        IsSnapshot = job.Report?.IsSnapshot,
        IsResendSafe = job.Report?.IsResendSafe,
    });

    /// <summary>Accepts only a plain file name, so that an HTTP caller cannot write outside the backup folder.</summary>
    private static string Name(HttpContext http)
    {
        var name = (string)http.Request.RouteValues["name"]!;
        if (Word().IsMatch(name) && !name.EndsWith(BackupFolder.Unfinished, StringComparison.Ordinal))
            return name;
        throw RefusedRequestException.BadRequest(
            "A backup name must have 1 to 64 letters, digits, dots, dashes or underscores. "
            + $"It must not start with a dot or end with {BackupFolder.Unfinished}.");
    }

    [GeneratedRegex(@"\A[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 100)]
    private static partial Regex Word();
}
