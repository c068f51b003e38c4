using System.Runtime.InteropServices;

namespace ActorDist.Simulation;

/// <summary>Direct libc calls, which bypass the hooked framework.</summary>
internal static partial class Libc
{
    [LibraryImport("libc", EntryPoint = "sem_init")]
    public static partial int InitSemaphore(nint semaphore, int shared, int value);

    [LibraryImport("libc", EntryPoint = "sem_post")]
    public static partial int PostSemaphore(nint semaphore);

    [LibraryImport("libc", EntryPoint = "sem_wait")]
    public static partial int WaitSemaphore(nint semaphore);

    [LibraryImport("libc", EntryPoint = "dup")]
    public static partial int Duplicate(int descriptor);

    [LibraryImport("libc", EntryPoint = "_exit")]
    public static partial void Exit(int code);

    [LibraryImport("libc", EntryPoint = "geteuid")]
    public static partial uint User();

    /// <summary>The owner of a file or symbolic link, or null if it cannot be read.</summary>
    public static uint? OwnerOf(string path)
    {
        // From statx(2), whose structure is the same on all architectures.
        const int CurrentDirectory = -100, NoFollow = 0x100, WantOwner = 8, Words = 64, OwnerWord = 5;
        Span<uint> status = stackalloc uint[Words];
        return Status(CurrentDirectory, path, NoFollow, WantOwner, status) == 0 ? status[OwnerWord] : null;
    }

    /// <summary>
    /// Linux 6.17 and later size a process's futex table by its processors. The blocked threads of killed nodes fill it, so each hand-over
    /// gets slower. Older kernels have one large table and reject this call.
    /// </summary>
    public static void EnlargeFutexTable()
    {
        const int FutexHash = 78, SetSlots = 1, Slots = 4096;
        _ = ProcessControl(FutexHash, SetSlots, Slots, 0, 0);
    }

    [LibraryImport("libc", EntryPoint = "prctl")]
    private static partial int ProcessControl(int option, nint second, nint third, nint fourth, nint fifth);

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Status(int directory, string path, int flags, uint mask, Span<uint> status);
}
