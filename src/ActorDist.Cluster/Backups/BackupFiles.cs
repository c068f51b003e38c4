namespace ActorDist.Cluster.Backups;

/// <summary>Writes backups to files.</summary>
public static class BackupFiles
{
    /// <summary>Writes a backup of the whole cluster to a new, private file. It appears only when it is complete and synced.</summary>
    /// <param name="backups">The cluster's backups.</param>
    /// <param name="path">The file to create.</param>
    /// <param name="cancellation">Cancels the backup, which then leaves no file.</param>
    /// <exception cref="BackupException">The file exists or cannot be written, or the backup would be partial.</exception>
    public static Task<BackupReport> SaveToFileAsync(this IBackups backups, string path, CancellationToken cancellation) =>
        WriteAsync(Path.GetFullPath(path), allowsPartial: false, file => backups.SaveAsync(file, progress: null, cancellation));

    /// <summary>Keeps the file only if the backup is whole, or the caller accepts a partial one.</summary>
    /// <exception cref="BackupException">The file exists or cannot be written, or the backup would be partial.</exception>
    internal static Task<BackupReport> WriteAsync(string path, bool allowsPartial, Func<Stream, Task<BackupReport>> saveAsync) =>
        BackupFolder.WriteAsync(path, async file =>
        {
            var report = await saveAsync(file);
            if (allowsPartial || ShortcomingOf(report) is not { } shortcoming)
                return report;
            throw new BackupException(
                $"No backup was written, because it would be partial: {shortcoming}. Take it from a cluster whose nodes are all up, "
                + "or accept that with --allow-partial (HTTP: ?allow-partial=true).");
        });

    private static string? ShortcomingOf(BackupReport report)
    {
        if (report is { Missing.Count: > 0, ToleratesMissing: true, IsSnapshot: true })
            return null;
        if (report.Missing.Count > 0)
            return $"writes that reached only {string.Join(", ", report.Missing)} are missing";
        if (!report.IsSnapshot)
            return "it is not a snapshot, so transactions may be incomplete";
        if (!report.IsResendSafe)
            return "a node did not take part from start to end, so a resent write could apply twice or stay missing";
        return null;
    }
}
