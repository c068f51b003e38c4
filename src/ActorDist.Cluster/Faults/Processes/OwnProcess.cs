using System.Diagnostics;
using System.Globalization;
using ActorDist.Faults;

namespace ActorDist.Cluster.Faults.Processes;

/// <summary>
/// Kills or pauses this process after a short delay, so that the reply is sent first. A child shell sends the signals, because a stopped
/// process cannot resume itself.
/// </summary>
internal sealed class OwnProcess
{
    private const string Delay = "0.1";

    /// <summary>Schedules the fault, and calls back when this process runs again after a pause.</summary>
    internal void Begin(ProcessFault fault, Action onResumed)
    {
        Check(fault);
        if (OperatingSystem.IsWindows())
        {
            _ = Task.Delay(100).ContinueWith(_ => Process.GetCurrentProcess().Kill(), TaskScheduler.Default);
            return;
        }

        var pid = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        var shell = Process.Start(new ProcessStartInfo("/bin/sh")
        {
            UseShellExecute = false,
            ArgumentList =
            {
                "-c",
                fault is ProcessFault.Pause ? "sleep \"$1\"; kill -STOP \"$2\"; sleep \"$3\"; kill -CONT \"$2\"" : "sleep \"$1\"; kill -KILL \"$2\"",
                "sh",
                Delay,
                pid,
                fault is ProcessFault.Pause pause ? pause.Time.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture) : "",
            },
        })!;
        _ = NotifyAsync(shell, onResumed);
    }

    internal static void Check(ProcessFault fault)
    {
        if (fault is ProcessFault.Pause && OperatingSystem.IsWindows())
            throw new FaultRefusedException("a node cannot pause itself on Windows. Use 'cluster.ps1 pause NAME' and 'cluster.ps1 resume NAME'");
    }

    /// <summary>The shell's last command sends SIGCONT, so its exit marks the end of the pause.</summary>
    private static async Task NotifyAsync(Process shell, Action onResumed)
    {
        using (shell)
            await shell.WaitForExitAsync();
        onResumed();
    }
}
