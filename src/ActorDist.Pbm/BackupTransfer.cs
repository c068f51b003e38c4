using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>
/// Moves backups between a node and this machine: for <c>download</c> and <c>upload</c>, and for a bare name in <c>create</c>,
/// <c>check</c> and <c>restore</c>. Each part of the file is one command on the authenticated connection.
/// </summary>
internal sealed class BackupTransfer(PbmConnection connection, IReadOnlyList<string> words, string path)
{
    /// <summary>In Base64, a part must fit the node's line limit of 64 KiB.</summary>
    private const int UploadPartBytes = 32 * 1024;

    private static readonly PbmFrames.Incoming Response = FrameText.Read("""{"type":"response"}""");

    private long _shownPercent = -1;

    private bool KeepsNodeFile => words.Contains("--keep", StringComparer.Ordinal);

    /// <summary>Null for any other command, and if the node does not offer this one.</summary>
    public static BackupTransfer? Of(PbmConnection connection, IReadOnlyList<string> words, PbmFrames.Command? definition)
    {
        var file = words switch
        {
            ["backup", "download" or "upload", "-f" or "-F" or "--file", var given] => given,
            ["backup", "download", "-f" or "-F" or "--file", var given, "--keep"] => given,
            ["backup", "download", "--keep", "-f" or "-F" or "--file", var given] => given,
            ["backup", "create", ..] => BareNameIn(words),
            ["backup", "check" or "restore", ..] when File.Exists(BareNameIn(words)) => BareNameIn(words),
            _ => null,
        };
        return definition is null || string.IsNullOrEmpty(file) ? null : new BackupTransfer(connection, words, Path.GetFullPath(file));
    }

    /// <summary>Yields the progress, and then the result.</summary>
    /// <exception cref="IOException">The file cannot be read or written, here or on the node.</exception>
    public IAsyncEnumerable<PbmFrames.Incoming> RunAsync(CancellationToken cancel) => words[1] switch
    {
        "create" => CreateAsync(cancel),
        "download" => DownloadAsync(cancel),
        "upload" => UploadAsync(cancel),
        _ => RunWithFileAsync(cancel),
    };

    /// <summary>A path is the user's own choice of a place on the node, whose operating system may differ from this one.</summary>
    private static string? BareNameIn(IReadOnlyList<string> words)
    {
        var file = words.SkipWhile(word => word is not ("-f" or "-F" or "--file")).ElementAtOrDefault(1);
        return file.AsSpan().ContainsAny('/', '\\') ? null : file;
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static PbmFrames.Incoming Result(string outcome, string file, long bytes) => Response with
    {
        Final = true,
        Msg = $"{outcome} | {file} | {Text(bytes)} bytes",
        Data = JsonElement.Parse(new JsonObject { ["outcome"] = outcome, ["file"] = file, ["bytes"] = bytes }.ToJsonString()),
    };

    /// <summary>Holds the node's result back until the copy is here, because the node's own file is lost with its disk.</summary>
    private async IAsyncEnumerable<PbmFrames.Incoming> CreateAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        if (Path.Exists(path))
            throw new IOException($"{path} already exists, and no backup was started. Use another name.");
        using var file = new DownloadedFile(path);
        PbmFrames.Incoming? written = null;
        await foreach (var response in connection.RunAsync(words, cancel))
        {
            if (response is { Final: true, Error: not true })
                written = response;
            else
                yield return response;
        }

        if (written is null)
            yield break;
        var data = JsonObject.Create(written.Data!.Value)!;
        RequireOutsideData((string)data["file"]!);
        await foreach (var progress in CopyAsync(file, cancel))
            yield return progress;

        data["copy"] = path;
        var copied = written with { Msg = $"{written.Msg} | copied to {path}", Data = JsonElement.Parse(data.ToJsonString()) };
        yield return await DeleteOnNodeAsync(file, copied, cancel);
    }

    /// <summary>Deletes the node's file if it equals the copy, and adds the outcome to the result.</summary>
    /// <exception cref="IOException">The node has rejected that, so the copy is not verified.</exception>
    private async Task<PbmFrames.Incoming> DeleteOnNodeAsync(DownloadedFile file, PbmFrames.Incoming result, CancellationToken cancel)
    {
        var deletes = file.IsNew && !KeepsNodeFile && NodeOffers("delete");
        if (deletes)
            await AskAsync("delete", ["--sha256", file.Hash()], cancel);

        var data = JsonObject.Create(result.Data!.Value)!;
        data["isOnNode"] = !deletes;
        return result with
        {
            Msg = deletes ? $"{result.Msg} | deleted on the node" : result.Msg,
            Data = JsonElement.Parse(data.ToJsonString()),
        };
    }

    /// <summary>Runs a check or restore. If only this machine has the file, the node gets it for the duration of the command.</summary>
    private async IAsyncEnumerable<PbmFrames.Incoming> RunWithFileAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var isOnNode = NodeOffers("list") && await IsOnNodeAsync(cancel);
        if (isOnNode && !await EqualsNodeFileAsync(cancel))
        {
            throw new IOException(
                $"{connection.Hello.Node} has another file named {Path.GetFileName(path)}, so nothing was done. "
                + $"To use {path}, rename it. To use the node's file, run this in another folder.");
        }

        var lends = NodeOffers("list") && !isOnNode;
        if (lends)
        {
            await foreach (var progress in UploadAsync(cancel).Where(response => response.Final != true))
                yield return progress;
        }

        await foreach (var response in connection.RunAsync(words, cancel))
            yield return response;

        if (lends)
            await AskAsync("delete", [], cancel);
    }

    private async Task<bool> IsOnNodeAsync(CancellationToken cancel)
    {
        var listed = DataOf(await connection.RunAsync(["backup", "list"], cancel).LastAsync(cancel));
        return listed.GetProperty("backups").EnumerateArray().Any(backup => backup.GetProperty("name").ValueEquals(Path.GetFileName(path)));
    }

    private async Task<bool> EqualsNodeFileAsync(CancellationToken cancel)
    {
        await using var file = File.OpenRead(path);
        do
        {
            var answer = await AskAsync("download", ["--offset", Text(file.Position)], cancel);
            if (answer.GetProperty("size").GetInt64() != file.Length)
                return false;

            var theirs = answer.GetProperty("part").GetBytesFromBase64();
            var ours = new byte[theirs.Length];
            await file.ReadExactlyAsync(ours, cancel);
            if (!ours.SequenceEqual(theirs))
                return false;
        }
        while (file.Position < file.Length);
        return true;
    }

    private bool NodeOffers(string command) =>
        connection.Palettes.Any(palette => palette.Name is "backup" && palette.Find([command]) is not null);

    /// <param name="onNode">The node's file, in DATA/backups. It exists here only if the node runs on this machine.</param>
    private void RequireOutsideData(string onNode)
    {
        var data = Path.GetDirectoryName(Path.GetDirectoryName(onNode)) + Path.DirectorySeparatorChar;
        if (File.Exists(onNode) && path.StartsWith(data, StringComparison.Ordinal))
            throw new IOException($"{onNode} is written, but a copy here would be lost with it. Run 'backup download' outside {data}.");
    }

    private async IAsyncEnumerable<PbmFrames.Incoming> DownloadAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        using var file = new DownloadedFile(path);
        await foreach (var progress in CopyAsync(file, cancel))
            yield return progress;
        yield return await DeleteOnNodeAsync(file, Result("downloaded", path, new FileInfo(path).Length), cancel);
    }

    private async IAsyncEnumerable<PbmFrames.Incoming> CopyAsync(DownloadedFile file, [EnumeratorCancellation] CancellationToken cancel)
    {
        long? firstSize = null;
        while (file.Content.Position != firstSize)
        {
            var answer = await AskAsync("download", ["--offset", Text(file.Content.Position)], cancel);
            var size = answer.GetProperty("size").GetInt64();
            firstSize ??= size;
            if (size != firstSize)
                throw new IOException($"{connection.Hello.Node}: {Path.GetFileName(path)} changed during the download. Download it again.");
            await file.Content.WriteAsync(answer.GetProperty("part").GetBytesFromBase64(), cancel);
            if (Progress(file.Content.Position, size) is { } progress)
                yield return progress;
        }

        file.Complete();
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
            var answer = await AskAsync("upload", [.. first, "--data", Convert.ToBase64String(part)], cancel);
            stored = answer.GetProperty("file").GetString()!;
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

    private async Task<JsonElement> AskAsync(string command, string[] options, CancellationToken cancel)
    {
        connection.DetectsSilence = true;
        var answer = await connection.RunAsync(["backup", command, "-f", Path.GetFileName(path), .. options], cancel).LastAsync(cancel);
        return DataOf(answer);
    }

    private JsonElement DataOf(PbmFrames.Incoming answer) =>
        answer is { Error: not true, Data: { } data } ? data : throw new IOException($"{connection.Hello.Node}: {answer.Msg}");
}
