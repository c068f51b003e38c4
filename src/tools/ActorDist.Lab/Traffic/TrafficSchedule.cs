namespace ActorDist.Lab.Traffic;

/// <summary>Decides when requests are due. Those that cannot start queue here.</summary>
internal sealed class TrafficSchedule(TrafficOptions options)
{
    /// <summary>A request that has queued for this long is skipped.</summary>
    private static readonly TimeSpan MaxQueueTime = TimeSpan.FromSeconds(5);

    private readonly long _total = options.Duration is { } duration ? (long)(duration.TotalSeconds * options.Rate) : long.MaxValue;
    private long _sent;
    private long _skipped;

    public bool IsOver => _sent + _skipped >= _total;

    public void StartDue(TimeSpan now, Func<bool> tryStart, TrafficSeconds seconds)
    {
        // Requests are due in the middle of their intervals, so that they do not fall on the boundaries of the one-second samples.
        var due = Math.Min(_total, (long)((now.TotalSeconds * options.Rate) + 0.5));
        while (_sent + _skipped < due)
        {
            var queued = now - TimeSpan.FromSeconds((_sent + _skipped + 0.5) / options.Rate);
            if (queued > MaxQueueTime)
            {
                _skipped++;
                seconds.Skipped();
            }
            else if (tryStart())
            {
                _sent++;
            }
            else
            {
                break;
            }
        }

        seconds.Queued((int)(due - _sent - _skipped));
    }

    /// <summary>Says how far the run fell short of its rate. Null if it skipped nothing and ended less than a second behind.</summary>
    public string? Shortfall(TimeSpan elapsed)
    {
        var seconds = elapsed.TotalSeconds;
        if (_skipped == 0 && _sent >= (seconds - 1) * options.Rate)
            return null;

        return $"The rate of {options.Rate} requests/s was not reached: {_sent} were sent in {seconds:0.0} s, and {_skipped} skipped.";
    }
}
