using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using ActorDist.Simulation.Runtime;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation;

/// <summary>Runs one simulation in a process that <see cref="PrivateRuntime"/> started. Disks are folders in the working directory.</summary>
internal static class Simulator
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(50);
    private static volatile StrongBox<string?>? Outcome;

    /// <summary>Runs a scenario on a machine of its own, and acts as the watchdog until it ends.</summary>
    /// <param name="seed">Decides the order of steps, all latencies and all random numbers.</param>
    /// <param name="scenario">Starts machines, injects faults and acts as the client.</param>
    /// <param name="stepTimeout">The real time that one step may take.</param>
    /// <param name="timeout">The real time that the whole run may take.</param>
    /// <returns>Null if the scenario ran to its end and can be replayed; otherwise the reason.</returns>
    public static string? Run(long seed, Func<Task> scenario, TimeSpan stepTimeout, TimeSpan timeout)
    {
        if (!Hooks.AreAvailable)
            throw new InvalidOperationException("This process does not run on the patched runtime. Start it with PrivateRuntime.StartInfo.");
        InitializeOutside();
        Scheduler.Random = new SplitMix((ulong)seed);
        EntropyHooks.Seed = Scheduler.Random.Next();
        new Machine("scenario").Start(async () =>
        {
            await scenario();
            Stop(failure: null);
        });
        Hooks.Install();
        Scheduler.Start();
        return Watch(stepTimeout, timeout)
            ?? (Hooks.OutsideCalls is [var call, ..] ? $"A thread outside the simulation called {call}, so the run may not replay." : null);
    }

    /// <summary>Ends the real process. A normal exit would wait for the simulated programs' shutdown handlers, which never run.</summary>
    public static void Exit(int code) => Libc.Exit(code);

    /// <summary>Ends the simulation from inside: the calling thread keeps the baton for ever.</summary>
    [DoesNotReturn]
    public static void Stop(string? failure)
    {
        Outcome = new StrongBox<string?>(failure);
        new Baton().Wait();
        throw new UnreachableException();
    }

    private static void InitializeOutside()
    {
        // The first call spins until the Stopwatch advances, which virtual time never does within a step.
        Thread.GetCurrentProcessorId();
        // The first socket starts the epoll thread, which would take the baton into a native wait.
        RuntimeHelpers.RunClassConstructor(typeof(Socket).Assembly.GetType("System.Net.Sockets.SocketAsyncEngine", throwOnError: true)!.TypeHandle);
    }

    private static string? Watch(TimeSpan stepTimeout, TimeSpan timeout)
    {
        var (run, step, steps) = (Stopwatch.StartNew(), Stopwatch.StartNew(), 0L);
        for (; Outcome is null; Thread.Sleep(WatchInterval))
        {
            if (steps != Scheduler.Steps)
            {
                steps = Scheduler.Steps;
                step.Restart();
            }

            if (steps > 0 && step.Elapsed > stepTimeout)
            {
                return $"Step {steps} on {Scheduler.Current.Name} did not end within {stepTimeout.TotalSeconds:0} s of real time. "
                    + "It may loop for ever or wait in native code.";
            }

            if (run.Elapsed > timeout)
                return $"The run did not end within {timeout.TotalSeconds:0} s of real time; it reached {Scheduler.Now.TotalSeconds:0.0} s.";
        }

        return Outcome.Value;
    }
}
