using System.CommandLine;
using System.Text.Json;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Storage;

namespace ActorDist.Node.Capabilities.Backups;

/// <summary><c>actordist backup</c>: writes a backup from the data directory of a stopped node.</summary>
internal static class BackupCommand
{
    private static readonly Option<DirectoryInfo> Data = new("--data") { Description = "The stopped node's data directory.", Required = true };
    private static readonly Option<FileInfo> Target = new("--file", "-f") { Description = "The backup file to create.", Required = true };
    private static readonly Option<bool> AllowPartial = new("--allow-partial")
    {
        Description = "Accept missing writes. Required unless the node was the only replica.",
    };

    private static readonly Option<bool> Json = new("--json") { Description = "Print the result as JSON." };

    public static Command Create()
    {
        var command = new Command(
            "backup",
            """
            Write a backup from the data directory of a stopped node. Writes that reached only other replicas are missing, so use
            'pbm backup create' instead if the cluster still has a majority.

            Example:
              actordist backup --data /var/lib/actordist --file rescued.backup --allow-partial

            Exit codes: 0 written, 1 failed.
            """)
        {
            Data, Target, AllowPartial, Json,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var (data, file) = (parsed.GetRequiredValue(Data).FullName, parsed.GetRequiredValue(Target).FullName);
        var (output, error) = (parsed.InvocationConfiguration.Output, parsed.InvocationConfiguration.Error);
        if (new RefusalFile(data).Warning() is { } warning)
            await error.WriteLineAsync(warning);
        try
        {
            var backup = await BackupFiles.WriteAsync(
                new BackupFolder(data).PathOfNew(file),
                parsed.GetValue(AllowPartial),
                to => OfflineBackup.SaveAsync(data, to, new Lines(error), cancellation));
            await output.WriteLineAsync(parsed.GetValue(Json)
                ? JsonSerializer.Serialize(new { outcome = "written", file, backup }, JsonSerializerOptions.Web)
                : $"Wrote {file}: {backup.Registers} registers, {backup.Objects} quorum store objects, {backup.Replicated} CRDT entries.");
            if (backup.Missing.Count > 0)
            {
                await error.WriteLineAsync(
                    $"Warning: acknowledged writes that reached only {string.Join(", ", backup.Missing)} are missing, and transactions may be "
                    + "incomplete. Quorum store objects are included only if this node stored a copy.");
            }

            return 0;
        }
        catch (BackupException e)
        {
            await error.WriteLineAsync(e.Message);
            return 1;
        }
    }

    private sealed class Lines(TextWriter to) : IProgress<BackupProgress>
    {
        public void Report(BackupProgress value)
        {
            var entries = value.Registers + value.Objects + value.Replicated;
            if (entries % 50_000 == 0)
                to.WriteLine($"{entries} entries written");
        }
    }
}
