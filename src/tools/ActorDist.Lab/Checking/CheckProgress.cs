using System.Diagnostics;

namespace ActorDist.Lab.Checking;

/// <summary>Prints a line at intervals while a history is read and checked. A short check prints nothing.</summary>
internal sealed class CheckProgress : IAsyncDisposable
{
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Timer _timer;
    private volatile int _events;
    private volatile int _operations;
    private int _checked;

    public CheckProgress(Action<string> print, TimeSpan interval) =>
        _timer = new Timer(_ => print($"{_clock.Elapsed.TotalSeconds:0} s: {Describe()}"), state: null, interval, interval);

    public void Read(int events) => _events = events;

    public void BeginCheck(int operations) => _operations = operations;

    public void Advance(int operations) => Interlocked.Add(ref _checked, operations);

    public ValueTask DisposeAsync() => _timer.DisposeAsync();

    private string Describe() => (_operations, Volatile.Read(ref _checked)) switch
    {
        (0, _) => $"read {_events} events",
        (var all, 0) => $"checking {all} operations",
        var (all, done) => $"checked {done} of {Math.Max(all, done)} operations",
    };
}
