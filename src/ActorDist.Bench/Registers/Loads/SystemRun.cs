using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>Runs the register workloads on one system, after loading keys and warming up with a mixed load.</summary>
internal sealed class SystemRun(ISystemUnderTest system, LoadOptions options, IProgress<string> progress) : IWorkloadRun<BenchWorkload>
{
    /// <summary>Increments contend on one key, so only a few clients send them in the warm-up.</summary>
    private const int IncrementingClients = 8;

    private const string WarmUpCounter = "warm-up-counter";
    private readonly ClosedLoop _loop = new(system, options.Keys);

    /// <summary>Loads the keys and lets all kinds of operations warm the processes up.</summary>
    public async Task PrepareAsync(CancellationToken cancellation)
    {
        progress.Report($"loading {options.Keys:N0} keys");
        await KeyLoader.LoadAsync(system, 0, options.Keys, cancellation);
        progress.Report($"warming up for {options.WarmUp.TotalSeconds:0} s");
        await _loop.RunAsync(BenchWorkload.MostClients, WarmUpCounter, Mix, options.WarmUp, TimeSpan.Zero, cancellation);
    }

    /// <summary>Measures one workload.</summary>
    /// <exception cref="ClusterException">An answer was wrong.</exception>
    public async Task<Measurement> MeasureAsync(BenchWorkload workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        progress.Report(workload.Title);
        var hotKey = $"counter-{Guid.NewGuid():N}";
        var meter = await _loop.RunAsync(
            workload.Clients, hotKey, _ => workload.Kind, warmUp, options.Window, cancellation);
        if (workload.Kind == OperationKind.Increment)
            await HotCounter.VerifyAsync(system, hotKey, meter.Done, meter.Unknown, cancellation);
        return Measurement.Of(meter, options.Window);
    }

    private static OperationKind Mix(BenchClient client) => (client.Choose(4), client.Number < IncrementingClients) switch
    {
        (0, true) => OperationKind.Increment,
        (0 or 1, _) => OperationKind.Put,
        (2, _) => OperationKind.Get,
        _ => OperationKind.StaleGet,
    };
}
