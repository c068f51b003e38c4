using System.Runtime.InteropServices;

namespace ActorDist.Node.Provisioning;

/// <summary>Whether somebody keeps the machine's clock right. Certificates, logs, schedules and last-write-wins go by it.</summary>
internal static class SystemClock
{
    /// <summary>What adjtimex(2) answers where the clock is not synchronised.</summary>
    private const int TimeError = 5;

    /// <summary>Larger than struct timex.</summary>
    private const int TimexBytes = 512;

    public static Finding Look()
    {
        if (!OperatingSystem.IsLinux())
        {
            return Finding.Good("clock", $"{DateTimeOffset.UtcNow:yyyy-MM-dd HH:mm:ss} UTC");
        }

        // All zero: nothing is changed, the state is told.
        return AdjustTime(new byte[TimexBytes]) == TimeError
            ? Finding.Doubt("clock", $"{DateTimeOffset.UtcNow:yyyy-MM-dd HH:mm:ss} UTC, not synchronized. Install chrony or systemd-timesyncd")
            : Finding.Good("clock", $"{DateTimeOffset.UtcNow:yyyy-MM-dd HH:mm:ss} UTC, synchronized");
    }

    [DllImport("libc", EntryPoint = "adjtimex")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int AdjustTime(byte[] state);
}
