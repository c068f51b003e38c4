using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Registers.Kills;

/// <summary>Open-loop writers. Each write starts on schedule regardless of earlier replies, which avoids coordinated omission.</summary>
/// <param name="endpoints">The members' clients.</param>
/// <param name="keys">How many keys there are.</param>
/// <param name="perSecond">The total write rate.</param>
internal sealed class SteadyWriters(IReadOnlyList<IRegisterEndpoint> endpoints, int keys, int perSecond)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ConcurrentQueue<SteadyWrite> _writes = new();

    /// <summary>Time since they started.</summary>
    public TimeSpan Now => _clock.Elapsed;

    /// <summary>Writes until stopped, then waits for writes in flight.</summary>
    public async Task<IReadOnlyList<SteadyWrite>> RunAsync(CancellationToken stop)
    {
        var interval = TimeSpan.FromSeconds(1.0 / perSecond);
        List<Task> underWay = [];
        var random = new Random();
        while (!stop.IsCancellationRequested)
        {
            while (underWay.Count * interval <= _clock.Elapsed)
            {
                underWay.Add(WriteAsync(underWay.Count % endpoints.Count, random.Next(keys)));
            }

            await Task.Delay(Tick, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await Task.WhenAll(underWay);
        return [.. _writes];
    }

    private async Task WriteAsync(int endpoint, int key)
    {
        using var bound = new CancellationTokenSource(Patience);
        var value = new byte[BenchKeys.ValueBytes];
        Random.Shared.NextBytes(value);
        var began = _clock.Elapsed;
        var reply = await endpoints[endpoint].PutAsync(BenchKeys.Name(key), value, bound.Token);
        _writes.Enqueue(new SteadyWrite(endpoint, began, _clock.Elapsed, reply.Outcome == OperationOutcome.Ok, reply.Error));
    }
}
