using System.Globalization;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Backups.Palettes;

/// <summary>Handles the commands of <see cref="BackupPalette"/>.</summary>
internal sealed class BackupCommands : CommandHandlerActor
{
    private const string OnHold =
        " | scaling groups are on hold: unless this is a drill, resend the later requests, then run 'backup finish'";

    public BackupCommands(IBackups backups, BackupFolder folder)
        : base(BackupPalette.Definition)
    {
        Process("create", (_, arguments) => Run(async (progress, cancellation) =>
        {
            var path = folder.PathOfNew(arguments.Required("file"));
            var allowsPartial = arguments.Has("allow-partial");
            var backup = await BackupFiles.WriteAsync(
                path, allowsPartial, file => backups.SaveAsync(folder.Guard(path, file), progress, cancellation));
            return Written(path, backup);
        }));
        Process("check", (_, arguments) => Run(async (progress, cancellation) =>
        {
            var path = folder.PathOf(arguments.Required("file"));
            return Checked(path, await BackupFolder.ReadAsync(path, file => backups.CheckAsync(file, progress, cancellation)));
        }));
        Process("list", (_, _) => Run((_, _) => Task.FromResult(Listed(folder.List()))));
        Process("delete", (_, arguments) => Run((_, _) => DeleteAsync(folder, arguments)));
        Process("finish", (_, arguments) =>
            Finish(backups, ModeOf(arguments.Has("adopt"), arguments.Has("adopt-unmarked"), arguments.Has("force"))));
        var transfer = Context.ActorOf(BackupTransferActor.Props(folder));
        Process("download", command => transfer.Forward(command));
        Process("upload", command => transfer.Forward(command));
        Process("restore", (_, arguments) =>
        {
            var (client, options) = (Sender, new RestoreOptions
            {
                Keys = arguments.ArgumentValues("key"),
                Prefixes = arguments.ArgumentValues("prefix"),
                Overwrite = arguments.Has("overwrite"),
                DryRun = arguments.Has("dry-run"),
            });
            Run(async (progress, cancellation) =>
            {
                var path = folder.PathOf(arguments.Required("file"));

                // Pass the options only if they are needed, because a custom IBackups may not implement that overload.
                var report = await BackupFolder.ReadAsync(path, file => options.Compares
                    ? backups.RestoreAsync(file, options, progress, cancellation)
                    : backups.RestoreAsync(file, progress, cancellation));
                foreach (var change in report.Changes)
                    client.Tell(Changed(change), ActorRefs.NoSender);
                return Restored(options.DryRun ? "dry-run" : "restored", path, report);
            });
        });
    }

    private static CommandResponse Listed(IReadOnlyList<StoredBackup> backups) => CommandResponse.Rows(
        backups.Select(backup => RowText.Of($"{backup.Name} | {Moment(backup.WrittenAt)} | {backup.Bytes} bytes")),
        backups.Count == 0 ? "(this node has no backups)" : null,
        new { Backups = backups });

    private static async Task<CommandResponse> DeleteAsync(BackupFolder folder, CommandArguments arguments)
    {
        var name = arguments.Required("file");
        if (!await folder.DeleteAsync(name, arguments.ArgumentValue("sha256")))
            return new ErroredCommandResponse($"This node has no backup '{name}'.") { Fault = CommandFault.Absent };

        var path = folder.PathOf(name);
        return new CommandResponse($"deleted | {path}", data: new { Outcome = "deleted", File = path });
    }

    private static CommandResponse Written(string path, BackupReport backup) => Row("written", path, backup);

    private static CommandResponse Checked(string path, BackupReport backup) => Row("good", path, backup);

    private static CommandResponse Changed(RestoreChange change)
    {
        var action = change.Action.ToString().ToLowerInvariant();
        return new CommandResponse(
            string.Join(" | ", [action, change.Key, .. change.Effects]), final: false, data: new { action, change.Key, change.Effects });
    }

    private static CommandResponse Differs(CloudDifference difference) => new(
        $"{difference.Kind} | {difference}"
            + (difference.Desired is null ? $" | {string.Join(' ', difference.Servers)} | {FateOf(difference)}" : ""),
        final: false,
        data: difference);

    private static string FateOf(CloudDifference orphans) => orphans switch
    {
        { Successor: null } => "no single new group has their name, so they are left running",
        { IsUnmarked: true } => $"they carry no cluster ID, so only --adopt-unmarked moves them to {orphans.Successor}",
        _ => $"--adopt moves them to {orphans.Successor}",
    };

    private static FinishMode ModeOf(bool adopts, bool adoptsUnmarked, bool force)
    {
        if (force && (adopts || adoptsUnmarked))
            throw new CommandRefusedException("Pass either --adopt, which keeps the servers, or --force, which keeps the desired sizes.");
        if (force)
            return FinishMode.Force;
        if (adoptsUnmarked)
            return FinishMode.AdoptUnmarked;
        return adopts ? FinishMode.Adopt : FinishMode.Match;
    }

    private static CommandResponse Restored(string outcome, string path, RestoreReport report) => new(
        $"{outcome} | {path} | {Holds(report.Backup)} | {Number(report.Restored)} as in the backup, {Number(report.Kept)} kept as they are"
            + (report.Unlisted == 0 ? "" : $" | {Number(report.Unlisted)} more keys differ; list them with --dry-run --prefix")
            + Warnings(report.Backup)
            + (report.HoldsGroups ? OnHold : ""),
        data: new { Outcome = outcome, File = path, report.Restored, report.Kept, report.Backup, report.Unlisted, report.HoldsGroups });

    private static CommandResponse Row(string outcome, string path, BackupReport backup) => new(
        $"{outcome} | {path} | of {Moment(backup.Began)} to {Moment(backup.Ended)} | {Holds(backup)}{Warnings(backup)}",
        data: new
        {
            Outcome = outcome,
            File = path,
            backup.Cluster,
            backup.Began,
            backup.Ended,
            backup.Registers,
            backup.Objects,
            backup.Replicated,
            backup.Missing,
            backup.IsSnapshot,
            backup.IsResendSafe,
        });

    private static string Warnings(BackupReport backup) =>
        (backup.Missing.Count == 0 ? "" : $" | without {string.Join(", ", backup.Missing)}: writes that reached only them are missing")
        + (backup.IsSnapshot ? "" : " | not a snapshot: transactions may be incomplete")
        + (backup.IsResendSafe ? "" : " | not resend-safe: a write made during the backup may apply again or stay missing if it is resent");

    private static string Holds(BackupReport backup) =>
        $"{Number(backup.Registers)} registers, {Number(backup.Objects)} objects of the quorum store, {Number(backup.Replicated)} replicated objects";

    private static string Number(long number) => number.ToString("#,0", CultureInfo.InvariantCulture);

    private static string Moment(DateTimeOffset moment) => moment.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    private void Finish(IBackups backups, FinishMode mode)
    {
        var client = Sender;
        Run(async (_, cancellation) =>
        {
            await (backups is BackupClient own
                ? own.FinishRestoreAsync(mode, difference => client.Tell(Differs(difference), ActorRefs.NoSender), cancellation)
                : backups.FinishRestoreAsync(mode is FinishMode.Force, cancellation));
            return new CommandResponse("finished | scaling groups create and delete servers again", data: new { Outcome = "finished" });
        });
    }

    private void Run(Func<IProgress<BackupProgress>, CancellationToken, Task<CommandResponse>> runAsync) =>
        Context.ActorOf(BackupRun.Props(Sender, runAsync));
}
