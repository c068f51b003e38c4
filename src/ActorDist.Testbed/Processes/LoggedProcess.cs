using System.Diagnostics;

namespace ActorDist.Testbed.Processes;

/// <summary>Starts a program without a shell, and copies its output to a file for as long as this process runs.</summary>
internal static class LoggedProcess
{
    /// <summary>Windows would otherwise refuse to read or delete a log that is being written.</summary>
    private const FileShare Shared = FileShare.ReadWrite | FileShare.Delete;

    /// <summary>Returns the process, and a task that completes when all its output is in the file.</summary>
    public static (Process Process, Task Logged) Start(ProcessStartInfo start, string file)
    {
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        if (OperatingSystem.IsWindows())
            start.CreateNewProcessGroup = true;
        var process = Process.Start(start)!;
        return (process, CopyAsync(process, file));
    }

    /// <summary>The last lines of a log, or none if it does not exist.</summary>
    public static IReadOnlyList<string> Tail(string file, int lines) => File.Exists(file) ? [.. Read(file).TakeLast(lines)] : [];

    private static IEnumerable<string> Read(string file)
    {
        using var reader = new StreamReader(new FileStream(file, FileMode.Open, FileAccess.Read, Shared));
        while (reader.ReadLine() is { } line)
            yield return line;
    }

    private static async Task CopyAsync(Process process, string file)
    {
        await using var writer = new StreamWriter(new FileStream(file, FileMode.Append, FileAccess.Write, Shared)) { AutoFlush = true };
        var log = TextWriter.Synchronized(writer);
        await Task.WhenAll(CopyLinesAsync(process.StandardOutput), CopyLinesAsync(process.StandardError));

        async Task CopyLinesAsync(StreamReader from)
        {
            while (await from.ReadLineAsync() is { } line)
                await log.WriteLineAsync(line);
        }
    }
}
