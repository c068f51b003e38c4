using System.Diagnostics;
using Akka.Actor;
using Akka.Actor.Scheduler;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Event;

namespace ActorDist.Cluster.Scheduling;

/// <summary>
/// An Akka scheduler whose thread sleeps until the next job is due. The default one wakes a timer and the thread pool on every tick, which
/// is a third of an idle node's CPU time. Select it with <c>akka.scheduler.implementation</c>.
/// </summary>
internal sealed class TicklessScheduler : SchedulerBase, IDateTimeOffsetNowTimeProvider, IDisposable
{
    private readonly object _gate = new();
    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly TimedJobQueue<Job> _timetable;
    private readonly TimeSpan _shutdownTimeout;
    private readonly Thread _thread;
    private bool _isClosed;

    /// <summary>Created by the actor system.</summary>
    /// <exception cref="ConfigurationException">The tick duration is not positive.</exception>
    public TicklessScheduler(Config config, ILoggingAdapter log)
        : base(config, log)
    {
        var tick = config.GetTimeSpan("akka.scheduler.tick-duration");
        if (tick <= TimeSpan.Zero)
            throw new ConfigurationException($"akka.scheduler.tick-duration must be positive, it is {tick}");
        _timetable = new TimedJobQueue<Job>(tick, static job => job.IsCancelled);
        _shutdownTimeout = config.GetTimeSpan("akka.scheduler.shutdown-timeout");
        _thread = new Thread(Run) { IsBackground = true, Name = "scheduler" };
        _thread.UnsafeStart();
    }

    /// <inheritdoc/>
    public override TimeSpan MonotonicClock => HighResMonotonicClock;

    /// <inheritdoc/>
    public override TimeSpan HighResMonotonicClock => Stopwatch.GetElapsedTime(_started);

    /// <inheritdoc/>
    protected override DateTimeOffset TimeNow => DateTimeOffset.UtcNow;

    /// <summary>Runs each pending job once, as Akka expects, and rejects new ones.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _isClosed = true;
            Monitor.Pulse(_gate);
        }

        if (Thread.CurrentThread != _thread && !_thread.Join(_shutdownTimeout))
            Log.Warning("The scheduler did not end within {0}", _shutdownTimeout);
    }

    /// <inheritdoc/>
    protected override void InternalScheduleTellOnce(TimeSpan delay, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable) =>
        InternalScheduleTellRepeatedly(delay, TimeSpan.Zero, receiver, message, sender, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleTellRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable)
    {
        var sent = receiver is ActorRefWithCell ? new Scheduled(message) : message;
        InternalScheduleRepeatedly(initialDelay, interval, () => receiver.Tell(sent, sender), cancelable);
    }

    /// <inheritdoc/>
    protected override void InternalScheduleOnce(TimeSpan delay, Action action, ICancelable cancelable) =>
        InternalScheduleRepeatedly(delay, TimeSpan.Zero, action, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleOnce(TimeSpan delay, IRunnable action, ICancelable cancelable) =>
        InternalScheduleRepeatedly(delay, TimeSpan.Zero, action.Run, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleRepeatedly(TimeSpan initialDelay, TimeSpan interval, IRunnable action, ICancelable cancelable) =>
        InternalScheduleRepeatedly(initialDelay, interval, action.Run, cancelable);

    /// <inheritdoc/>
    protected override void InternalScheduleRepeatedly(TimeSpan initialDelay, TimeSpan interval, Action action, ICancelable cancelable)
    {
        lock (_gate)
        {
            if (_isClosed)
                throw new SchedulerException("The scheduler has been shut down.");
            var first = _timetable.NextDue;
            _timetable.Add(new Job(action, cancelable), HighResMonotonicClock, initialDelay, interval);
            if (_timetable.NextDue < first)
                Monitor.Pulse(_gate);
        }
    }

    private void Run()
    {
        for (var isLast = false; !isLast;)
        {
            foreach (var job in Next(out isLast))
                Do(job);
        }
    }

    private List<Job> Next(out bool isLast)
    {
        lock (_gate)
        {
            while (!_isClosed && _timetable.NextDue - HighResMonotonicClock is { Ticks: > 0 } wait)
                Monitor.Wait(_gate, (int)Math.Min(int.MaxValue, Math.Ceiling(wait.TotalMilliseconds)));
            isLast = _isClosed;
            return isLast ? _timetable.TakeAll() : _timetable.TakeDue(HighResMonotonicClock);
        }
    }

    private void Do(Job job)
    {
        try
        {
            if (!job.IsCancelled)
                job.Action();
        }
        catch (SchedulerException) when (Volatile.Read(ref _isClosed))
        {
            // The job tried to schedule more work during shutdown.
        }
        catch (Exception fault)
        {
            job.HasFailed = true;
            Log.Error(fault, "A scheduled task failed and is not repeated");
        }
    }

    private sealed class Job(Action action, ICancelable? cancelable)
    {
        public Action Action => action;

        public bool HasFailed { get; set; }

        public bool IsCancelled => HasFailed || cancelable is { IsCancellationRequested: true };
    }

    /// <summary>Marks a scheduled message for mailboxes and telemetry. Akka unwraps it before delivery.</summary>
    private sealed record Scheduled(object Message) : IScheduledTellMsg;
}
