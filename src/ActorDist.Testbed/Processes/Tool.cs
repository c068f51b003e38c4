using System.ComponentModel;
using System.Diagnostics;

namespace ActorDist.Testbed.Processes;

/// <summary>Runs short-lived system commands.</summary>
internal static class Tool
{
    /// <summary>Runs a command to completion and returns its output.</summary>
    /// <exception cref="ClusterException">The command was not found or failed. The message includes its error output.</exception>
    public static async Task<string> RunAsync(CancellationToken cancellation, params string[] words)
    {
        var start = new ProcessStartInfo(words[0], words[1..]) { UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true };
        using var process = Start(start);
        var (output, error) = (process.StandardOutput.ReadToEndAsync(cancellation), process.StandardError.ReadToEndAsync(cancellation));
        await process.WaitForExitAsync(cancellation);
        return process.ExitCode == 0
            ? await output
            : throw new ClusterException($"{string.Join(' ', words)}: {(await error).Trim()}");
    }

    /// <summary>Starts a command.</summary>
    /// <exception cref="ClusterException">There is no such command.</exception>
    public static Process Start(ProcessStartInfo start)
    {
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception e)
        {
            throw new ClusterException($"'{start.FileName}' cannot be run: {e.Message}.", e);
        }
    }
}
