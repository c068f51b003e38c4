using System.Reflection;
using System.Runtime.InteropServices;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Scheduling;

/// <summary>Puts the thread pool, threads, monitors and wait handles under the scheduler. Other primitives are built on these.</summary>
internal static class ThreadHooks
{
    private const BindingFlags Private = BindingFlags.NonPublic | BindingFlags.Instance;

    private static readonly HashSet<Thread> Ended = [];

    [Hook("System.Threading.ThreadPoolWorkQueue::Enqueue", Guarded = true)]
    [Hook("System.Threading.ThreadPoolWorkQueue::EnqueueAtHighPriority", Guarded = true)]
    public static void Enqueue(object? queue, object work)
    {
        var owner = Ownership.Of(work);
        owner.QueuedWorkItems++;
        Scheduler.After(TimeSpan.Zero, owner, work);
    }

    [Hook("System.Threading.ThreadPool::get_PendingWorkItemCount")]
    public static long QueuedWorkItems() => Scheduler.Current.QueuedWorkItems;

    [Hook("System.Threading.Thread::StartCore", Before = true)]
    public static void Start(Thread thread)
    {
        var helper = typeof(Thread).GetField("_startHelper", Private)!.GetValue(thread)!;
        var start = helper.GetType().GetField("_start", Private)!;
        var (body, permit) = (start.GetValue(helper)!, new RunPermit());
        start.SetValue(helper, new ParameterizedThreadStart(argument => Scheduler.RunThread(permit, () =>
        {
            if (body is ThreadStart plain)
                plain();
            else
                ((ParameterizedThreadStart)body)(argument);
            Ended.Add(thread);
            Scheduler.Wake(thread);
        })));
        Scheduler.After(TimeSpan.Zero, Scheduler.Current, permit);
    }

    [Hook("System.Threading.Thread::Join(Int32)")]
    public static bool Join(Thread thread, int milliseconds) =>
        Ended.Contains(thread) || Scheduler.Block(thread, TimeSpan.FromMilliseconds(milliseconds));

    [Hook("System.Threading.Thread::Sleep(Int32)")]
    public static void Sleep(int milliseconds) => Scheduler.Block(on: null, TimeSpan.FromMilliseconds(milliseconds));

    [Hook("System.Threading.Thread::Yield")]
    public static bool Yield()
    {
        Sleep(0);
        return true;
    }

    /// <summary>Afterwards, only a simulated thread can hold the lock, and the framework waits for it on a hooked event.</summary>
    [Hook("System.Threading.Lock::TryEnterSlow(Int32,ThreadId)", Before = true)]
    public static void BeforeContendedLock(Lock gate)
    {
        // A recursive entry takes the slow path too.
        if (!gate.IsHeldByCurrentThread)
            FinalizerThread.WaitWhileRunnable();
    }

    [Hook("System.Threading.Monitor::Enter_Slowpath(Object)")]
    public static void Enter(object gate) => TryEnter(gate, Timeout.Infinite);

    /// <summary>Monitor.Exit is native and cannot wake a waiter, so a contended monitor is polled.</summary>
    [Hook("System.Threading.Monitor::TryEnter_Slowpath(Object,Int32)")]
    public static bool TryEnter(object gate, int milliseconds)
    {
        var deadline = Scheduler.Now + TimeSpan.FromMilliseconds(milliseconds);
        for (var microseconds = 10; !TryEnterAfterFinalizers(gate); microseconds = Math.Min(2 * microseconds, 5000))
        {
            if (milliseconds >= 0 && Scheduler.Now >= deadline)
                return false;
            Scheduler.Block(on: null, TimeSpan.FromMicroseconds(microseconds));
        }

        return true;
    }

    [Hook("System.Threading.Monitor::Wait(Object,Int32)")]
    public static bool Wait(object gate, int milliseconds)
    {
        var depth = 0;
        for (; Monitor.IsEntered(gate); depth++)
            Monitor.Exit(gate);
        var pulsed = Scheduler.Block(gate, TimeSpan.FromMilliseconds(milliseconds));
        for (; depth > 0; depth--)
            Enter(gate);
        return pulsed;
    }

    [Hook("System.Threading.Monitor::Pulse(Object)", Guarded = true)]
    public static void WakeOne(object gate) => Scheduler.Wake(gate, all: false);

    [Hook("System.Threading.Monitor::PulseAll(Object)", Guarded = true)]
    [Hook("System.Threading.EventWaitHandle::Set()", Before = true, Guarded = true)]
    [Hook("System.Threading.Semaphore::ReleaseCore", Before = true, Guarded = true)]
    [Hook("System.Threading.Mutex::ReleaseMutex", Before = true)]
    public static void WakeAll(object signalled) => Scheduler.Wake(signalled);

    [Hook("System.Threading.WaitHandle::WaitOneNoCheck")]
    public static bool WaitOne(WaitHandle handle, int milliseconds)
    {
        var deadline = Scheduler.Now + TimeSpan.FromMilliseconds(milliseconds);
        while (!TryAcquire(handle))
        {
            if (milliseconds >= 0 && Scheduler.Now >= deadline)
                return false;
            Scheduler.Block(handle, milliseconds < 0 ? Timeout.InfiniteTimeSpan : deadline - Scheduler.Now);
        }

        return true;
    }

    [Hook("System.Threading.WaitHandle::WaitMultiple(ReadOnlySpan`1,Boolean,Int32)", Before = true)]
    [Hook("System.Threading.PortableThreadPool::RegisterWaitForSingleObject", Before = true)]
    public static void RejectNativeWait() =>
        throw Simulator.Reject("WaitHandle.WaitAny, WaitHandle.WaitAll and ThreadPool.RegisterWaitForSingleObject are not simulated.");

    /// <summary>Real signals are meant for the simulator, not for the programs in it.</summary>
    [Hook("System.Runtime.InteropServices.PosixSignalRegistration::Register")]
    public static PosixSignalRegistration? RegisterSignal(PosixSignal signal, Action<PosixSignalContext> handler)
    {
        if (signal == PosixSignal.SIGTERM)
            Scheduler.Current.Terminating += handler;
        return null;
    }

    /// <summary>A finalizer would close an abandoned socket or timer at a moment that the seed does not decide.</summary>
    [Hook("System.Threading.TimerHolder::.ctor", Before = true)]
    [Hook("System.Net.Sockets.Socket::.ctor(AddressFamily,SocketType,ProtocolType)", "System.Net.Sockets", Before = true)]
    [Hook("System.Net.Sockets.Socket::.ctor(SafeSocketHandle,Boolean)", "System.Net.Sockets", Before = true)]
    [Hook("System.Net.Sockets.SafeSocketHandle::.ctor()", "System.Net.Sockets", Before = true)]
    [Hook("System.Net.Sockets.SafeSocketHandle::.ctor(IntPtr,Boolean)", "System.Net.Sockets", Before = true)]
    public static void NeverFinalize(object instance) => GC.SuppressFinalize(instance);

    private static bool TryEnterAfterFinalizers(object gate)
    {
        FinalizerThread.WaitWhileRunnable();
        return Monitor.TryEnter(gate);
    }

    private static bool TryAcquire(WaitHandle handle)
    {
        Hooks.Enable(false);
        try
        {
            return handle.WaitOne(0);
        }
        finally
        {
            Hooks.Enable(true);
        }
    }
}
