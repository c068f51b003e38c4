using System.ComponentModel;
using System.Runtime.InteropServices;

namespace ActorDist.Simulation.Disks;

/// <summary>
/// Makes fsync and fdatasync succeed without syncing, through a seccomp filter. Writes still reach the page cache, so they survive a kill
/// but not a power loss.
/// </summary>
internal static class IgnoredSyncs
{
    private const int NoNewPrivileges = 38;
    private const nint SetFilter = 1;
    private const nint AllThreads = 1;
    private const ushort LoadWord = 0x20;
    private const ushort JumpIfEqual = 0x15;
    private const ushort Return = 0x06;
    private const uint Allow = 0x7FFF0000;

    /// <summary>SECCOMP_RET_ERRNO with errno 0, which skips the call and reports success.</summary>
    private const uint DoneNothing = 0x00050000;

    /// <summary>The system call numbers of seccomp, fsync and fdatasync.</summary>
    private static (nint Filter, uint Sync, uint DataSync) Calls => RuntimeInformation.ProcessArchitecture switch
    {
        Architecture.X64 => (317, 74, 75),
        Architecture.Arm64 => (277, 82, 83),
        var other => throw new PlatformNotSupportedException($"The system calls of {other} are not known."),
    };

    /// <summary>Installs the filter permanently on all threads.</summary>
    /// <exception cref="Win32Exception">The kernel rejected the filter.</exception>
    public static void Begin()
    {
        var calls = Calls;
        // The first word of seccomp_data is the system call number.
        var steps = GCHandle.Alloc(
            new[]
            {
                Step(LoadWord, 0, 0), Step(JumpIfEqual, 2, calls.Sync), Step(JumpIfEqual, 1, calls.DataSync), Step(Return, 0, Allow), Step(Return, 0, DoneNothing),
            },
            GCHandleType.Pinned);
        try
        {
            var filter = new Filter(5, steps.AddrOfPinnedObject());
            if (Control(NoNewPrivileges, 1, 0, 0, 0) != 0 || Call(calls.Filter, SetFilter, AllThreads, in filter) != 0)
                throw new Win32Exception(Marshal.GetLastPInvokeError());
        }
        finally
        {
            steps.Free();
        }
    }

    /// <summary>Encodes a classic BPF instruction: opcode, jump-if-true offset and operand.</summary>
    private static ulong Step(ushort code, byte skipsIfTrue, uint operand) => code | ((ulong)skipsIfTrue << 16) | ((ulong)operand << 32);

    [DllImport("libc", EntryPoint = "prctl", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Control(int option, nint first, nint second, nint third, nint fourth);

    [DllImport("libc", EntryPoint = "syscall", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern nint Call(nint number, nint operation, nint flags, ref readonly Filter filter);

    /// <summary>The kernel's struct sock_fprog.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Filter(ushort Length, nint Steps);
}
