using System.Runtime.InteropServices;

namespace ActorDist.Node.Hosting;

/// <summary>
/// Returns freed native memory to the system. glibc keeps up to eight arenas per core, each at the largest size that it ever had. RocksDB
/// allocates on changing threads, so a node's resident memory would otherwise grow for hours.
/// </summary>
internal static class NativeHeap
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private delegate int MallocTrim(nuint keptBytes);

    /// <summary>Trims the heap until the result is disposed.</summary>
    public static IDisposable TrimPeriodically() => new Timer(_ => Trim(), state: null, Interval, Interval);

    /// <summary>Does nothing if the C library is not glibc.</summary>
    public static void Trim()
    {
        if (NativeLibrary.TryLoad("libc.so.6", out var libc) && NativeLibrary.TryGetExport(libc, "malloc_trim", out var address))
            Marshal.GetDelegateForFunctionPointer<MallocTrim>(address)(keptBytes: 0);
    }
}
