using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>
/// <c>backup download</c> and <c>backup upload</c>. Each part of the file is one command on the authenticated connection.
/// </summary>
internal sealed class BackupTransfer(PbmConnection connection, string command, string path)
{
    /// <summary>In Base64, a part must fit the node's line limit of 64 KiB.</summary>
    private const int UploadPartBytes = 32 * 1024;

    private static readonly PbmFrames.Incoming Response = FrameText.Read("""{"type":"response"}""");

    private long _shownPercent = -1;

    /// <summary>Null for any other command, and if the node does not offer this one.</summary>
    public static BackupTransfer? Of(PbmConnection connection, IReadOnlyList<string> words, PbmFrames.Command? definition) =>
        definition is not null && words is ["backup", "download" or "upload", "-f" or "-F" or "--file", { Length: > 0 } file]
            ? new BackupTransfer(connection, words[1], Path.GetFullPath(file))
            : null;

    /// <summary>Yields the progress, and then the result.</summary>
    /// <exception cref="IOException">The file cannot be read or written, here or on the node.</exception>
    public IAsyncEnumerable<PbmFrames.Incoming> RunAsync(CancellationToken cancel)
    {
        connection.DetectsSilence = true;
        return command is "download" ? DownloadAsync(cancel) : UploadAsync(cancel);
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static PbmFrames.Incoming Result(string outcome, string file, long bytes) => Response with
    {
        Final = true,
        Msg = $"{outcome} | {file} | {Text(bytes)} bytes",
        Data = JsonElement.Parse(new JsonObject { ["outcome"] = outcome, ["file"] = file, ["bytes"] = bytes }.ToJsonString()),
    };

    private async IAsyncEnumerable<PbmFrames.Incoming> DownloadAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        if (Path.Exists(path))
            throw new IOException($"{path} already exists. Use another folder, or remove it.");
        var (unfinished, size) = ($"{path}.{Guid.NewGuid():N}.unfinished", long.MaxValue);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        try
        {
            await using (var file = new FileStream(unfinished, options))
            {
                while (file.Position < size)
                {
                    var answer = await AskAsync(["--offset", Text(file.Position)], cancel);
                    size = answer.GetProperty("size").GetInt64();
                    await file.WriteAsync(answer.GetProperty("part").GetBytesFromBase64(), cancel);
                    if (Progress(file.Position, size) is { } progress)
                        yield return progress;
                }

                await file.FlushAsync(cancel);
                RandomAccess.FlushToDisk(file.SafeFileHandle);
            }

            File.Move(unfinished, path);
        }
        finally
        {
            File.Delete(unfinished);
        }

        yield return Result("downloaded", path, size);
    }

    private async IAsyncEnumerable<PbmFrames.Incoming> UploadAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        await using var file = File.OpenRead(path);
        if (file is not { CanSeek: true } || file.Length == 0)
            throw new IOException($"{path} is empty or not a regular file, so it is not a backup.");
        var (size, stored) = (file.Length, "");
        for (string[] first = ["--size", Text(size)]; file.Position < size; first = [])
        {
            var part = new byte[Math.Min(UploadPartBytes, size - file.Position)];
            await file.ReadExactlyAsync(part, cancel);
            stored = (await AskAsync([.. first, "--data", Convert.ToBase64String(part)], cancel)).GetProperty("file").GetString()!;
            if (Progress(file.Position, size) is { } progress)
                yield return progress;
        }

        yield return Result("uploaded", stored, size);
    }

    private PbmFrames.Incoming? Progress(long done, long size)
    {
        if (done >= size || done * 100 / size == _shownPercent)
            return null;
        _shownPercent = done * 100 / size;
        return Response with { Progress = new PbmFrames.Progress(done, size, "bytes") };
    }

    private async Task<JsonElement> AskAsync(string[] options, CancellationToken cancel)
    {
        var answer = await connection.RunAsync(["backup", command, "-f", Path.GetFileName(path), .. options], cancel).LastAsync(cancel);
        return answer is { Error: not true, Data: { } data } ? data : throw new IOException($"{connection.Hello.Node}: {answer.Msg}");
    }
}
