using System.Buffers.Text;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Backups.Palettes;

/// <summary>Serves one connection's downloads and uploads, with one command per part. An unfinished upload leaves no file.</summary>
internal sealed class BackupTransferActor : ReceiveActor
{
    private const int PartBytes = 512 * 1024;

    private readonly BackupFolder _folder;
    private Upload? _upload;

    public BackupTransferActor(BackupFolder folder)
    {
        _folder = folder;
        ReceiveAsync<Command>(async command =>
        {
            var (client, arguments) = (Sender, new CommandArguments(command));
            try
            {
                var path = _folder.PathOfName(arguments.Required("file"));
                client.Tell(await (command.Name is "download" ? DownloadAsync(path, arguments) : UploadAsync(path, arguments)));
            }
            catch (Exception e) when (e is BackupException or CommandRefusedException or IOException)
            {
                await AbandonAsync();
                client.Tell(new ErroredCommandResponse(e.Message));
            }
        });
    }

    public static Props Props(BackupFolder folder) =>
        Akka.Actor.Props.Create(() => new BackupTransferActor(folder)).WithDeploy(Deploy.Local);

    protected override void PostStop() => _upload?.Received.TrySetCanceled(CancellationToken.None);

    private static Task<CommandResponse> DownloadAsync(string path, CommandArguments arguments) => BackupFolder.ReadAsync(path, async file =>
    {
        file.Position = arguments.Number("offset", 0, file.Length);
        var part = new byte[Math.Min(PartBytes, file.Length - file.Position)];
        await file.ReadExactlyAsync(part, CancellationToken.None);
        return new CommandResponse("", data: new { Size = file.Length, Part = part });
    });

    private async Task<CommandResponse> UploadAsync(string path, CommandArguments arguments)
    {
        if (arguments.Has("size"))
            await BeginAsync(path, arguments.Number("size", minimum: 1));
        if (_upload is not { } upload || !string.Equals(upload.Path, path, StringComparison.Ordinal))
            throw new BackupException($"No upload of {path} has begun. Use the pbm of this node's version.");
        var part = arguments.Required("data");
        if (!Base64.IsValid(part, out var length) || length > upload.Size - upload.File.Position)
            throw new BackupException($"A part of {path} is not Base64, or exceeds the size of {upload.Size} bytes. Upload it again.");
        await upload.File.WriteAsync(Convert.FromBase64String(part), CancellationToken.None);
        if (upload.File.Position == upload.Size)
        {
            _upload = null;
            upload.Received.SetResult(true);
            await upload.Stored;
        }

        return new CommandResponse("", data: new { File = path });
    }

    private async Task BeginAsync(string path, long size)
    {
        await AbandonAsync();
        var opened = new TaskCompletionSource<Stream>(TaskCreationOptions.RunContinuationsAsynchronously);
        var received = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);

        // Outside the actor's scheduler, so that the partial file is also removed after the actor has stopped.
        var stored = Task.Run(
            () => BackupFolder.WriteAsync(path, file =>
            {
                opened.SetResult(_folder.Guard(path, file));
                return received.Task;
            }),
            CancellationToken.None);
        await await Task.WhenAny(opened.Task, stored);
        _upload = new Upload(path, size, await opened.Task, received, stored);
    }

    private async Task AbandonAsync()
    {
        if (_upload is not { } upload)
            return;
        _upload = null;
        upload.Received.TrySetCanceled(CancellationToken.None);
        await upload.Stored.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    private sealed record Upload(string Path, long Size, Stream File, TaskCompletionSource<bool> Received, Task Stored);
}
