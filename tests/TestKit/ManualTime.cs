namespace ActorDist.Testing;

/// <summary>A clock that moves only when the test moves it, forwards or backwards. Its timers still run in real time.</summary>
internal sealed class ManualTime : TimeProvider
{
    private readonly DateTimeOffset _made = DateTimeOffset.UtcNow;
    private long _ticks;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public void Advance(TimeSpan time) => Interlocked.Add(ref _ticks, time.Ticks);

    public override long GetTimestamp() => Interlocked.Read(ref _ticks);

    public override DateTimeOffset GetUtcNow() => _made.AddTicks(GetTimestamp());
}
