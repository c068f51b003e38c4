using System.Runtime.InteropServices;

namespace ActorDist.Node.Provisioning;

/// <summary>Checks that the system clock is synchronized. Certificates, logs, schedules and last-write-wins depend on it.</summary>
internal static class SystemClock
{
    /// <summary>TIME_ERROR, which adjtimex(2) returns if the clock is not synchronized.</summary>
    private const int TimeError = 5;

    /// <summary>Larger than struct timex.</summary>
    private const int TimexBytes = 512;

    public static Finding Look()
    {
        if (!OperatingSystem.IsLinux())
        {
            return Finding.Good("clock", $"{DateTimeOffset.UtcNow:yyyy-MM-dd HH:mm:ss} UTC");
        }

        // A zeroed struct only queries the state.
        return AdjustTime(new byte[TimexBytes]) == TimeError
            ? Finding.Doubt("clock", $"{DateTimeOffset.UtcNow:yyyy-MM-dd HH:mm:ss} UTC, not synchronized. Install chrony or systemd-timesyncd")
            : Finding.Good("clock", $"{DateTimeOffset.UtcNow:yyyy-MM-dd HH:mm:ss} UTC, synchronized");
    }

    [DllImport("libc", EntryPoint = "adjtimex")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int AdjustTime(byte[] state);
}
