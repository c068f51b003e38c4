using System.Diagnostics;
using System.Globalization;

namespace ActorDist.Cluster.Faults.Processes;

/// <summary>
/// Kills or pauses this process after a short delay, so that the reply is sent first. A child shell sends the signals, because a stopped
/// process cannot resume itself.
/// </summary>
public sealed class OwnProcess
{
    private const string Delay = "0.1";

    /// <summary>Schedules the fault and returns.</summary>
    /// <exception cref="FaultRefusedException">A pause was requested on Windows.</exception>
    public void Begin(ProcessFault fault)
    {
        Check(fault);
        if (OperatingSystem.IsWindows())
        {
            _ = Task.Delay(100).ContinueWith(_ => Process.GetCurrentProcess().Kill(), TaskScheduler.Default);
            return;
        }

        var pid = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        using var shell = Process.Start(new ProcessStartInfo("/bin/sh")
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
        });
    }

    internal static void Check(ProcessFault fault)
    {
        if (fault is ProcessFault.Pause && OperatingSystem.IsWindows())
            throw new FaultRefusedException("a node cannot pause itself on Windows. Use 'cluster.ps1 pause NAME' and 'cluster.ps1 resume NAME'");
    }
}
