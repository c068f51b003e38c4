using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using CliWrap;
using CliWrap.Buffered;

namespace ActorDist.Testbed.Processes;

/// <summary>Runs short-lived system commands.</summary>
internal static class Tool
{
    /// <summary>Runs a command to completion and returns its output.</summary>
    /// <exception cref="ClusterException">The command was not found or failed. The message includes its error output.</exception>
    public static async Task<string> RunAsync(CancellationToken cancellation, params string[] words)
    {
        var result = await ResultOfAsync(Cli.Wrap(words[0]).WithArguments(words[1..]), cancellation);
        return result.IsSuccess
            ? result.StandardOutput
            : throw new ClusterException($"{string.Join(' ', words)}: {result.StandardError.Trim()}");
    }

    /// <summary>Runs a command to completion, whatever its exit code. Cancellation kills it and its children.</summary>
    /// <exception cref="ClusterException">There is no such command.</exception>
    public static async Task<BufferedCommandResult> ResultOfAsync(Command command, CancellationToken cancellation)
    {
        try
        {
            return await command.WithValidation(CommandResultValidation.None).ExecuteBufferedAsync(Encoding.UTF8, cancellation);
        }
        catch (Win32Exception e)
        {
            throw new ClusterException($"'{command.TargetFilePath}' cannot be run: {e.GetBaseException().Message}.", e);
        }
    }

    /// <summary>Sends SIGTERM on cancellation, so that the command can end the processes that it has started.</summary>
    public static CancellationTokenRegistration TerminateOn(Process process, CancellationToken cancellation) =>
        ProcessIdentity.Of(process.Id) is { } running ? cancellation.Register(() => running.Send(Signal.Terminate)) : default;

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
