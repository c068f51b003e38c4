using System.Runtime.InteropServices;

namespace ActorDist.Simulation.Scheduling;

/// <summary>A real thread's permission to run. Exactly one simulated thread has it at a time.</summary>
internal sealed class RunPermit
{
    private const int SemaphoreSize = 32;

    // Never freed: the threads of killed processes wait on theirs until the simulator exits.
    private readonly nint _semaphore = Marshal.AllocHGlobal(SemaphoreSize);

    public RunPermit() => Libc.InitSemaphore(_semaphore, shared: 0, value: 0);

    public void Give() => Libc.PostSemaphore(_semaphore);

    public void Wait()
    {
        while (Libc.WaitSemaphore(_semaphore) != 0)
        {
            // A signal interrupted the wait.
        }
    }
}
