using System.Runtime.CompilerServices;
using ActorDist.Simulation.Isolation;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Scheduling;

/// <summary>
/// Runs steps one at a time in the order of their virtual times. A step runs until it ends or blocks, and takes no virtual time. Only the
/// thread with the permit calls this class, so it needs no locks.
/// </summary>
internal static class Scheduler
{
    private const uint LongDelayOdds = 200;

    private static readonly TimeSpan ShortDelay = TimeSpan.FromMicroseconds(50);
    private static readonly TimeSpan LongDelay = TimeSpan.FromMilliseconds(5);
    private static readonly PriorityQueue<Step, (long Ticks, long Sequence)> Queue = new();
    private static readonly Stack<RunPermit> IdleWorkers = new();
    private static readonly List<Waiter> Waiters = [];
    private static long Sequence;

    [ThreadStatic]
    private static RunPermit? OwnPermit;

    public static TimeSpan Now { get; private set; }

    public static bool IsSimulatedThread => OwnPermit is not null;

    public static long Steps { get; private set; }

    public static SimulatedProcess Current
    {
        get => Ownership.Current ?? field;
        private set
        {
            // The exit code is native state, so a hook cannot give each process its own.
            field?.ExitCode = Environment.ExitCode;
            (field, Environment.ExitCode) = (value, value.ExitCode);
        }
    } = null!;

    /// <summary>Decides the order of steps and the latencies of the hardware.</summary>
    public static SplitMix Random { get; set; } = null!;

    /// <summary>Starts to run the queue on a new thread.</summary>
    public static void Start() => NewWorker().Give();

    /// <summary>Schedules work a little after a delay. The random part is how different seeds explore different orders.</summary>
    public static Step After(TimeSpan delay, SimulatedProcess process, object work) =>
        Add(Now + delay + Random.Between(new TimeSpan(1), Random.OneIn(LongDelayOdds) ? LongDelay : ShortDelay), new Step(process, work));

    /// <summary>Schedules a step of the hardware at an exact time.</summary>
    public static void At(TimeSpan time, Action action) => Add(time, new Step(process: null, action));

    /// <summary>Blocks the calling thread until <see cref="Wake"/> is called for an object. A negative timeout is infinite.</summary>
    /// <returns>False if the wait timed out.</returns>
    public static bool Block(object? on, TimeSpan timeout)
    {
        var waiter = new Waiter(on, Current, OwnPermit!, timeout < TimeSpan.Zero ? null : After(timeout, Current, OwnPermit!));
        Waiters.Add(waiter);
        var next = NextThread();
        if (next != OwnPermit)
        {
            next.Give();
            OwnPermit!.Wait();
            Statics.Resume();
        }

        return !Waiters.Remove(waiter);
    }

    public static void Wake(object on, bool all = true)
    {
        for (var i = 0; i < Waiters.Count; i++)
        {
            var waiter = Waiters[i];
            if (waiter.On != on)
                continue;
            Waiters.RemoveAt(i--);
            waiter.Timeout?.Cancel();
            After(TimeSpan.Zero, waiter.Process, waiter.RunPermit);
            if (!all)
                return;
        }
    }

    /// <summary>Ends one pause of a process.</summary>
    public static void Resume(SimulatedProcess process)
    {
        if (--process.Pauses > 0)
            return;
        process.Deferred.ForEach(step => Add(Now, step));
        process.Deferred.Clear();
    }

    /// <summary>No step of the process runs again, not even a <c>finally</c> block.</summary>
    public static void End(SimulatedProcess process)
    {
        process.HasEnded = true;
        Waiters.RemoveAll(waiter => waiter.Process == process);
    }

    /// <summary>Runs the body of a new real thread as a simulated thread, once it gets its permit.</summary>
    public static void RunThread(RunPermit permit, Action body)
    {
        permit.Wait();
        OwnPermit = permit;
        Hooks.Enable(true);
        Execute(body);
        var next = NextThread();
        Hooks.Enable(false);
        next.Give();
    }

    /// <summary>Runs a thread pool work item. Pass a null thread for an item that runs nested inside another.</summary>
    public static void RunWorkItem(object work, Thread? poolThread)
    {
        if (work is Task task)
            ExecuteFromThreadPool(task, poolThread);
        else
            ((IThreadPoolWorkItem)work).Execute();
    }

    private static Step Add(TimeSpan time, Step step)
    {
        Queue.Enqueue(step, (time.Ticks, Sequence++));
        return step;
    }

    private static RunPermit NextThread()
    {
        if (Peek().Work is RunPermit)
            return (RunPermit)Take();
        if (IdleWorkers.TryPop(out var worker))
            return worker;
        Hooks.Enable(false);
        worker = NewWorker();
        Hooks.Enable(true);
        return worker;
    }

    private static RunPermit NewWorker()
    {
        var permit = new RunPermit();
        new Thread(() => RunThread(permit, Work)) { IsBackground = true }.UnsafeStart();
        return permit;
    }

    private static void Work()
    {
        // Clear the process that this thread inherited from its creator, because a worker belongs to none.
        Ownership.EndStep(Thread.CurrentThread);
        while (true)
        {
            var work = Take();
            if (work is RunPermit thread)
            {
                IdleWorkers.Push(OwnPermit!);
                thread.Give();
                OwnPermit!.Wait();
            }
            else
            {
                Execute(work);
            }
        }
    }

    /// <summary>Advances to the next step of a running process, and leaves it in the queue.</summary>
    private static Step Peek()
    {
        while (true)
        {
            if (!Queue.TryPeek(out var step, out var due))
                Simulator.Stop("Deadlock: every thread is blocked and no timer is set.");
            if (step.Work is null || step.Process is { HasEnded: true })
            {
                Queue.Dequeue();
                continue;
            }

            Now = new TimeSpan(due.Ticks);
            if (step.Process is null)
                ((Action)Queue.Dequeue().Work!)();
            else if (step.Process.Pauses > 0)
                step.Process.Deferred.Add(Queue.Dequeue());
            else
                return step;
        }
    }

    private static object Take()
    {
        var step = Peek();
        Queue.Dequeue();
        Current = step.Process!;
        Steps++;
        Trace.Step(Now, step.Process!, step.Work!);
        return step.Work!;
    }

    private static void Execute(object work)
    {
        var thread = Thread.CurrentThread;
        Ownership.BeginStep(thread, Current);
        try
        {
            if (work is Action action)
            {
                action();
            }
            else
            {
                Current.QueuedWorkItems--;
                RunWorkItem(work, thread);
            }
        }
        catch (Exception e)
        {
            Current.Machine.Crash(e);
        }

        // Reset the thread's context between work items, as the real thread pool does.
        Ownership.EndStep(thread);
        SynchronizationContext.SetSynchronizationContext(null);
        Statics.EndStep();
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void ExecuteFromThreadPool(Task task, Thread? thread);

    private sealed class Waiter(object? on, SimulatedProcess process, RunPermit permit, Step? timeout)
    {
        public object? On => on;

        public SimulatedProcess Process => process;

        public RunPermit RunPermit => permit;

        public Step? Timeout => timeout;
    }
}
