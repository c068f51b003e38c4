using System.Diagnostics;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>The two loads of the client-wait benchmark: a steady one that shows waits, and a closed loop that shows the rate.</summary>
internal static class CallerLoad
{
    private const int Loops = 4;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromSeconds(90);

    /// <summary>Starts ten calls per second until a task ends. Returns the longest wait in seconds.</summary>
    public static async Task<double> LongestWaitAsync(Caller.Operation operation, Task until, CancellationToken cancellation)
    {
        List<Task<double>> calls = [];
        using var timer = new PeriodicTimer(Interval);
        do
            calls.Add(TimeAsync(operation, cancellation));
        while (await timer.WaitForNextTickAsync(cancellation) && !until.IsCompleted);

        var waits = await Task.WhenAll(calls);
        return waits.Max();
    }

    /// <summary>Runs four loops that each wait for one call before the next. Returns the calls per second.</summary>
    public static async Task<double> RateAsync(Caller.Operation operation, TimeSpan duration, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        var counts = await Task.WhenAll(Enumerable.Range(0, Loops).Select(_ => CountAsync()));
        return counts.Sum() / duration.TotalSeconds;

        async Task<int> CountAsync()
        {
            for (var done = 0; ; done++)
            {
                await TimeAsync(operation, cancellation);
                if (clock.Elapsed > duration)
                    return done;
            }
        }
    }

    private static async Task<double> TimeAsync(Caller.Operation operation, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(GiveUpAfter);
        var lastError = "no attempt has ended";
        while (!limit.IsCancellationRequested)
        {
            try
            {
                await operation.RunAsync(limit.Token);
                return clock.Elapsed.TotalSeconds;
            }
            catch (Client.NotDoneException e)
            {
                // The client has given up. A program would call it again, so the wait goes on.
                lastError = e.Message;
                await Task.Delay(Interval, cancellation);
            }
            catch (OperationCanceledException) when (limit.IsCancellationRequested)
            {
                break;
            }
        }

        cancellation.ThrowIfCancellationRequested();
        throw new ClusterException($"A {operation.Name} was not acknowledged within {clock.Elapsed.TotalSeconds:0} s: {lastError}");
    }
}
