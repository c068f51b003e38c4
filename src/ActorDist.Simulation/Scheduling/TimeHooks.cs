using System.Runtime.CompilerServices;
using ActorDist.Simulation.Runtime;

namespace ActorDist.Simulation.Scheduling;

/// <summary>Puts clocks and timers on virtual time.</summary>
internal static class TimeHooks
{
    private const int MostReadsPerStep = 1000;

    private static readonly TimeSpan TimeSlice = TimeSpan.FromMilliseconds(1);
    private static readonly DateTime Epoch = new(2030, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    // The monotonic clock's initial value. It is not zero, because programs often use that timestamp for "never".
    private static readonly TimeSpan Uptime = TimeSpan.FromDays(1);
    private static readonly Dictionary<object, Step> Timers = new(ReferenceEqualityComparer.Instance);
    private static (long Step, int Count) Reads;

    public static long StartTimestamp => Uptime.Ticks * TimeSpan.NanosecondsPerTick;

    [Hook("System.Diagnostics.Stopwatch::GetTimestamp")]
    public static long Nanoseconds() => (Uptime + Read()).Ticks * TimeSpan.NanosecondsPerTick;

    [Hook("System.Environment::get_TickCount64")]
    public static long Milliseconds() => (Uptime + Read()).Ticks / TimeSpan.TicksPerMillisecond;

    [Hook("System.Environment::get_TickCount")]
    public static int Milliseconds32() => (int)Milliseconds();

    [Hook("System.DateTime::get_UtcNow")]
    public static DateTime UtcNow()
    {
        Machine.Current.ClockReads++;
        return Epoch + Read() + Machine.Current.ClockOffset;
    }

    [Hook("System.Threading.TimerQueue::UpdateTimer", Guarded = true)]
    public static bool Update(object queue, object timer, uint dueTime, uint period)
    {
        Delete(queue, timer);
        Arm(timer, TimeSpan.FromMilliseconds(dueTime), period);
        return true;
    }

    [Hook("System.Threading.TimerQueue::DeleteTimer")]
    public static void Delete(object queue, object timer)
    {
        if (Timers.Remove(timer, out var step))
            step.Cancel();
    }

    /// <summary>
    /// Reads the virtual time, and preempts a thread that spins on the clock, as DotNetty's event loop does. Time does not advance within a
    /// step, so it would spin for ever.
    /// </summary>
    private static TimeSpan Read()
    {
        Reads = (Scheduler.Steps, Reads.Step == Scheduler.Steps ? Reads.Count + 1 : 1);
        if (Reads.Count > MostReadsPerStep)
            Scheduler.Block(on: null, TimeSlice);
        return Scheduler.Now;
    }

    private static void Arm(object timer, TimeSpan delay, uint period) => Timers[timer] = Scheduler.After(delay, Scheduler.Current, () =>
    {
        if (period is 0 or uint.MaxValue)
            Timers.Remove(timer);
        else
            Arm(timer, TimeSpan.FromMilliseconds(period), period);
        // CancellationTokenSource.TryReset reads this.
        EverQueued(timer) = true;
        ((IThreadPoolWorkItem)timer).Execute();
    });

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_everQueued")]
    private static extern ref bool EverQueued([UnsafeAccessorType("System.Threading.TimerQueueTimer, System.Private.CoreLib")] object timer);
}
