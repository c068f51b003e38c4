using System.Diagnostics;
using System.Runtime.InteropServices;

namespace ActorDist.Testbed.Processes;

/// <summary>Starts a process that outlives the one that started it.</summary>
internal static class DetachedProcess
{
    // The shell redirects the streams and execs the program, which keeps the pid. setsid shields it from the terminal's Ctrl+C and hang-up.
    // macOS has no setsid, so the program ignores those signals there.
    // The input is a pipe that the program itself holds open, so a program that waits for the keyboard keeps waiting.
    private const string Launcher = """
        exec </dev/null >>"$1" 2>&1
        ACTORDIST_PIPE=$(mktemp -d) && mkfifo "$ACTORDIST_PIPE/input" && exec <>"$ACTORDIST_PIPE/input"
        rm -rf "$ACTORDIST_PIPE"
        shift
        command -v setsid >/dev/null && exec setsid "$@"
        trap '' HUP INT
        exec "$@"
        """;

    /// <summary>The folder of the .NET installation in use.</summary>
    public static string RuntimeRoot => Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../.."));

    /// <summary>Starts it; its output is appended to a file. <paramref name="prepare"/> may set its environment and directory.</summary>
    /// <returns>The started process, for its exit code while this process lives.</returns>
    public static Process Start(
        string executable, IEnumerable<string> arguments, string outputFile, Action<ProcessStartInfo>? prepare = null)
    {
        var start = new ProcessStartInfo(executable, arguments) { UseShellExecute = false };
        UseOwnRuntime(start);
        prepare?.Invoke(start);
        if (OperatingSystem.IsWindows())
            return LoggedProcess.Start(start, outputFile).Process;

        ShellCommand.Wrap(start, "/bin/sh", "-c", Launcher, "sh", outputFile);
        return Process.Start(start)!;
    }

    /// <summary>A .NET executable searches only the default locations for the runtime, so this points it to the one in use.</summary>
    public static void UseOwnRuntime(ProcessStartInfo start) => start.Environment.TryAdd("DOTNET_ROOT", RuntimeRoot);
}
