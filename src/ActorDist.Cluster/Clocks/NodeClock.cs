using ActorDist.Core;
using ActorDist.Core.Quorum;
using Akka.Configuration;

namespace ActorDist.Cluster.Clocks;

/// <summary>
/// The node's wall clock: machine time plus a configurable skew. Only hybrid logical clocks and last-write-wins types read it, because the
/// skew exists to test them. Timeouts, logs and reports use machine time. Monotonic time (<see cref="GetTimestamp"/> and timers) is not
/// skewed.
/// </summary>
internal sealed class NodeClock : TimeProvider
{
    /// <summary>The maximum skew in either direction.</summary>
    public static readonly TimeSpan MaxSkew = TimeSpan.FromDays(1);

    private const string Setting = "actordist.clock.skew";

    private readonly TimeProvider _machine;
    private readonly long _start;
    private long _skew;

    /// <summary>Creates a skewed clock.</summary>
    /// <param name="skew">The offset added to machine time.</param>
    /// <param name="machine">The underlying clock, or null for the system clock.</param>
    /// <exception cref="ArgumentOutOfRangeException">The skew exceeds <see cref="MaxSkew"/>.</exception>
    public NodeClock(TimeSpan skew = default, TimeProvider? machine = null)
    {
        _machine = machine ?? System;
        _start = _machine.GetTimestamp();
        Skew = skew;
    }

    /// <summary>The offset added to machine time. Setting it makes the clock jump. Thread-safe.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value exceeds <see cref="MaxSkew"/>.</exception>
    public TimeSpan Skew
    {
        get => new(Volatile.Read(ref _skew));
        set
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThan(value, MaxSkew);
            ArgumentOutOfRangeException.ThrowIfLessThan(value, -MaxSkew);
            Volatile.Write(ref _skew, value.Ticks);
        }
    }

    /// <summary>The current time for the quorum store: milliseconds since this clock was created, and the skewed wall-clock time.</summary>
    public Moment Moment => new((long)_machine.GetElapsedTime(_start).TotalMilliseconds, GetUtcNow().ToUnixTimeMilliseconds());

    /// <inheritdoc/>
    public override long TimestampFrequency => _machine.TimestampFrequency;

    /// <inheritdoc/>
    public override TimeZoneInfo LocalTimeZone => _machine.LocalTimeZone;

    /// <summary>Creates a clock from the <c>actordist.clock.skew</c> setting.</summary>
    /// <exception cref="ConfigurationException">The value is not a duration or exceeds <see cref="MaxSkew"/>.</exception>
    public static NodeClock From(Config root)
    {
        var text = root.GetString(Setting);
        return DurationText.TryParse(text, out var skew) && skew.Duration() <= MaxSkew
            ? new NodeClock(skew)
            : throw new ConfigurationException(
                $"{Setting} must be a duration such as 250ms or -5s, at most {DurationText.Format(MaxSkew)} either way; it is '{text}'.");
    }

    /// <inheritdoc/>
    public override DateTimeOffset GetUtcNow() => _machine.GetUtcNow() + Skew;

    /// <inheritdoc/>
    public override long GetTimestamp() => _machine.GetTimestamp();

    /// <inheritdoc/>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        _machine.CreateTimer(callback, state, dueTime, period);
}
