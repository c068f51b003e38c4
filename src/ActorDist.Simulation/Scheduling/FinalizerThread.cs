using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using ActorDist.Simulation.Runtime;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.Simulation.Scheduling;

/// <summary>
/// The runtime's finalizer thread. It runs outside the simulation, but takes some of the same locks as the simulated threads. If one of
/// them waited for such a lock in virtual time, it would never be woken, or its wait would depend on the machine's load.
/// </summary>
internal static class FinalizerThread
{
    /// <summary>Enough for the thread's ID, name and state in <c>stat</c>.</summary>
    private const int StatusPrefixSize = 64;

    private static SafeFileHandle? Status;

    /// <summary>Finds the thread. Call it before the hooks are installed.</summary>
    public static void Find()
    {
        AbandonFinder();
        GC.Collect();
        GC.WaitForPendingFinalizers();
    }

    /// <summary>
    /// Waits in real time until the thread is idle or blocked. <see cref="GC.WaitForPendingFinalizers"/> would hang if a finalizer needs
    /// a lock that a simulated thread holds.
    /// </summary>
    public static void WaitWhileRunnable()
    {
        Hooks.Enable(false);
        while (IsRunnable())
            Thread.Yield();
        Hooks.Enable(true);
    }

    /// <summary>Allocates nothing, because a garbage collection would give the thread new work.</summary>
    private static bool IsRunnable()
    {
        Span<byte> buffer = stackalloc byte[StatusPrefixSize];
        var length = RandomAccess.Read(Status!, buffer, fileOffset: 0);
        var status = buffer[..length];

        // In proc_pid_stat(5), the state follows the parenthesized name. R is runnable, and D is a wait for the disk.
        var state = status[status.LastIndexOf((byte)')') + 2];
        return state is (byte)'R' or (byte)'D';
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void AbandonFinder() => _ = new Finder();

    private sealed class Finder
    {
        [SuppressMessage("Design", "MA0055", Justification = "Only a finalizer runs on the finalizer thread.")]
        ~Finder() => Status = File.OpenHandle("/proc/thread-self/stat");
    }
}
