using System.Diagnostics;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>Runs clients for a warm-up and a window, and measures client and member CPU time in the window.</summary>
/// <param name="members">The members whose CPU time is measured.</param>
/// <param name="clients">How many clients work at once.</param>
internal sealed class MeteredClients(IReadOnlyList<IMeasuredProcess> members, int clients)
{
    /// <summary>How long after the end of the window an answer is waited for.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    /// <summary>One client's loop.</summary>
    /// <param name="number">Which client, from 0.</param>
    /// <param name="meter">Records its operations.</param>
    /// <param name="to">The <see cref="Stopwatch"/> timestamp after which it starts no operation.</param>
    /// <param name="bound">Cancels all clients. Any client may trigger it.</param>
    public delegate Task<LoadMeter> Work(int number, LoadMeter meter, long to, CancellationTokenSource bound);

    /// <summary>Runs the clients and returns their combined measurements.</summary>
    public async Task<LoadMeter> RunAsync(TimeSpan warmUp, TimeSpan window, Work work, CancellationToken cancellation)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(warmUp + window + Patience);
        var from = Stopwatch.GetTimestamp() + Ticks(warmUp);
        var to = from + Ticks(window);
        var working = Enumerable.Range(0, clients)
            .Select(number => Task.Run(() => work(number, new LoadMeter(from, to), to, bound), CancellationToken.None))
            .ToArray();
        await Task.Delay(warmUp, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var (spent, own) = (MemberCpu.FromNow(members), Environment.CpuUsage.TotalTime);
        await Task.Delay(window, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var sum = new LoadMeter(from, to) { MemberCpu = spent(), DriverCpu = Environment.CpuUsage.TotalTime - own };
        foreach (var meter in await Task.WhenAll(working))
            sum.Add(meter);
        cancellation.ThrowIfCancellationRequested();
        return sum;
    }

    /// <summary>Creates a closed client loop.</summary>
    /// <param name="operation">Runs one operation, given the client's index and its operation count.</param>
    public static Work OneAfterAnother(
        Func<int, int, CancellationToken, Task<EndpointReply>> operation) => async (number, meter, to, bound) =>
    {
        for (var (began, done) = (Stopwatch.GetTimestamp(), 0); began < to && !bound.IsCancellationRequested; began = Stopwatch.GetTimestamp())
        {
            var reply = await operation(number, done++, bound.Token);
            meter.Record(began, Stopwatch.GetTimestamp(), reply);
        }

        return meter;
    };

    private static long Ticks(TimeSpan time) => (long)(time.TotalSeconds * Stopwatch.Frequency);
}
