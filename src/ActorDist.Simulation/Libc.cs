using System.Runtime.InteropServices;

namespace ActorDist.Simulation;

/// <summary>Native calls for what the simulator cannot ask of the framework that it has hooked.</summary>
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
}
