using System.ComponentModel;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using ActorDist.Simulation.Disks;
using ActorDist.Simulation.Isolation;
using ActorDist.Simulation.Runtime;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation;

/// <summary>Runs one simulation in a process that <see cref="PrivateRuntime"/> started. Disks are folders in the working directory.</summary>
internal static class Simulator
{
    /// <summary>A path to the working directory that is the same in every run.</summary>
    public const string WorkingDirectory = "/proc/self/cwd";

    private static readonly TimeSpan StepTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan RunTimeout = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(50);
    private static volatile StrongBox<string?>? Outcome;

    /// <summary>Sees each call that the simulator rejects, before the program can catch the exception.</summary>
    public static Action<string>? Rejected { get; set; }

    /// <summary>Runs a scenario on a machine of its own, and acts as the watchdog until it ends.</summary>
    /// <param name="seed">Decides the order of steps, all latencies and all random numbers.</param>
    /// <param name="scenario">Starts machines, injects faults and acts as the client.</param>
    /// <param name="stepTimeout">The real time that one step may take.</param>
    /// <returns>Null if the scenario ran to its end and can be replayed; otherwise the reason.</returns>
    public static string? Run(long seed, Func<Task> scenario, TimeSpan? stepTimeout = null)
    {
        if (!Hooks.AreAvailable)
            throw new InvalidOperationException("This process does not run on the patched runtime. Start it with PrivateRuntime.RunAsync.");
        InitializeOutside();
        Libc.EnlargeFutexTable();
        Scheduler.Random = new SplitMix((ulong)seed);
        EntropyHooks.Seed = Scheduler.Random.Next();
        new Machine("scenario").Start(async () =>
        {
            await scenario();
            Stop(failure: null);
        });
        Hooks.Install();
        Scheduler.Start();
        var failure = Watch(stepTimeout ?? StepTimeout);
        Scheduling.Trace.Log?.Flush();
        return failure
            ?? (Hooks.OutsideCalls is [var call, ..] ? $"A thread outside the simulation called {call}, so the run may not replay." : null);
    }

    /// <summary>Ends the real process. A normal exit would wait for the simulated programs' shutdown handlers, which never run.</summary>
    public static void Exit(int code) => Libc.Exit(code);

    /// <summary>Ends the simulation from inside: the calling thread keeps the permit for ever.</summary>
    [DoesNotReturn]
    public static void Stop(string? failure)
    {
        Outcome = new StrongBox<string?>(failure);
        new RunPermit().Wait();
        throw new UnreachableException();
    }

    /// <summary>The exception for a call that cannot be simulated.</summary>
    public static NotSupportedException Reject(string reason)
    {
        Rejected?.Invoke(reason);
        return new NotSupportedException(reason);
    }

    private static void InitializeOutside()
    {
        Content.Build = Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory);
        // Not set by the parent process, because a debugger looks for the runtime's pipes in the real temporary folder.
        Environment.SetEnvironmentVariable("TMPDIR", WorkingDirectory);
        // Call this before time is virtual. The first call spins until the Stopwatch advances, which never happens within a step.
        Thread.GetCurrentProcessorId();
        FinalizerThread.Find();
        // Start the epoll thread before the simulation. As a simulated thread, it would block all others during its native wait.
        RuntimeHelpers.RunClassConstructor(typeof(Socket).Assembly.GetType("System.Net.Sockets.SocketAsyncEngine", throwOnError: true)!.TypeHandle);
        try
        {
            // The disks are temporary, so the real syncs of RocksDB and SQLite would only cost time.
            IgnoredSyncs.Begin();
        }
        catch (Win32Exception e)
        {
            Console.Error.WriteLine($"The run is slower, because real syncs cannot be turned off: {e.Message}");
        }
    }

    /// <summary>
    /// Watches for a run that hangs, and returns the reason. It counts its own sleeps instead of reading a clock, to exclude time at a
    /// breakpoint or in a stopped process.
    /// </summary>
    private static string? Watch(TimeSpan stepTimeout)
    {
        var (run, step, steps) = (TimeSpan.Zero, TimeSpan.Zero, 0L);
        for (; Outcome is null; Thread.Sleep(WatchInterval))
        {
            if (Debugger.IsAttached)
                continue;
            (run, step, steps) = (run + WatchInterval, steps == Scheduler.Steps ? step + WatchInterval : TimeSpan.Zero, Scheduler.Steps);
            if (steps > 0 && step > stepTimeout)
            {
                return $"Step {steps} on {Scheduler.Current.Name} did not end within {stepTimeout.TotalSeconds:0} s of real time. "
                    + "It may loop for ever or wait in native code.";
            }

            if (run > RunTimeout)
                return $"The run did not end within {RunTimeout.TotalSeconds:0} s of real time; it reached {Scheduler.Now.TotalSeconds:0.0} s.";
        }

        return Outcome.Value;
    }
}
