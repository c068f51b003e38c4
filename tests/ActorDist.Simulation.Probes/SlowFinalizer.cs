using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace ActorDist.Simulation.Probes;

/// <summary>Keeps the real finalizer thread runnable between two calls, as if a loaded machine had descheduled it there.</summary>
internal sealed class SlowFinalizer
{
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(500);
    private static volatile bool IsHolding;
    private readonly Action _hold;
    private readonly Action _release;

    private SlowFinalizer(Action hold, Action release)
    {
        _hold = hold;
        _release = release;
    }

    [SuppressMessage("Design", "MA0055", Justification = "The finalizer is what the probes test.")]
    ~SlowFinalizer()
    {
        _hold();
        IsHolding = true;
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < Delay)
            Thread.SpinWait(1);
        _release();
    }

    /// <summary>Returns when the finalizer thread has made the first call. The simulator's watchdog bounds the wait.</summary>
    public static void Start(Action hold, Action release)
    {
        Abandon(hold, release);
        GC.Collect();
        while (!IsHolding)
            Thread.SpinWait(1);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Abandon(Action hold, Action release) => _ = new SlowFinalizer(hold, release);
}
