using System.ComponentModel;
using System.Diagnostics;

namespace ActorDist.Testbed.Processes;

/// <summary>
/// Uses <see cref="Process"/> on any platform. That class cannot pause a process or ask it to exit, so those operations use
/// <c>ps</c> and <c>kill</c> on Unix, and <see cref="WindowsProcesses"/> on Windows.
/// </summary>
internal sealed class PortableProcessTable : ProcessTable
{
    /// <summary>
    /// The tolerance for comparing process start times. On Linux, each observer derives them from its own estimate of the boot time.
    /// </summary>
    private const long StartTolerance = TimeSpan.TicksPerSecond;

    private static readonly TimeSpan ToolTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Reads a property of a process. Returns null if the process has exited or this user may not inspect it.</summary>
    public static T? Read<T>(int pid, Func<Process, T> read)
        where T : struct
    {
        try
        {
            using var process = Process.GetProcessById(pid);
            return read(process);
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException or Win32Exception)
        {
            return null;
        }
    }

    public override ProcessIdentity? Find(int pid) =>
        Read(pid, process => new ProcessIdentity(pid, process.StartTime.ToUniversalTime().Ticks));

    public override char? StateOf(ProcessIdentity process)
    {
        if (Find(process.Pid) is not { } found || Math.Abs(found.StartTicks - process.StartTicks) > StartTolerance)
            return null;
        if (OperatingSystem.IsWindows())
            return Read(process.Pid, WindowsProcesses.IsSuspended) switch { true => 'T', false => 'R', null => null };

        var (state, error) = Run("ps", "-o", "stat=", "-p", $"{process.Pid}");
        return state switch
        {
            "" => error.Length == 0 ? null : throw new ClusterException($"Cannot read the state of process {process.Pid}: {error}"),
            // A zombie with other threads ('l') still holds its ports and files.
            ['Z' or 'X', ..] when !state.Contains('l', StringComparison.Ordinal) => null,
            _ => state[0],
        };
    }

    public override bool Send(ProcessIdentity process, Signal signal)
    {
        string error;
        try
        {
            using var target = Process.GetProcessById(process.Pid);
            if (signal == Signal.Kill)
            {
                target.Kill();
                return true;
            }

            if (OperatingSystem.IsWindows())
                return WindowsProcesses.Send(target, signal);

            // Signals go by name, because the numbers differ: 19 is STOP on Linux and CONT on macOS.
            var name = signal switch { Signal.Stop => "STOP", Signal.Continue => "CONT", _ => "TERM" };
            (_, error) = Run("/bin/sh", "-c", $"kill -s {name} {process.Pid}");
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException or Win32Exception)
        {
            error = e.Message;
        }

        if (error.Length > 0 && StateOf(process) is not null)
            throw new ClusterException($"Signal {signal} to process {process.Pid} was refused: {error}");
        return error.Length == 0;
    }

    private static (string Output, string Error) Run(string program, params string[] arguments)
    {
        using var tool = Tool.Start(new ProcessStartInfo(program, arguments)
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // Use the C locale, because a shell warns on standard error if the user's locale is not installed.
            Environment = { ["LC_ALL"] = "C" },
        });
        if (tool.WaitForExit(ToolTimeout))
            return (tool.StandardOutput.ReadToEnd().Trim(), tool.StandardError.ReadToEnd().Trim());
        tool.Kill();
        throw new ClusterException($"'{program}' did not finish within {ToolTimeout.TotalSeconds:0} s.");
    }
}
