using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>Runs the register workloads on one system, after aging keys and warming up with a mixed load.</summary>
internal sealed class SystemRun(ISystemUnderTest system, LoadOptions options, IProgress<string> progress) : IWorkloadRun<BenchWorkload>
{
    /// <summary>Increments contend on one key, so only a few clients send them in the warm-up.</summary>
    private const int IncrementingClients = 8;

    private const string WarmUpCounter = "warm-up-counter";

    /// <summary>Ages the keys and lets all kinds of operations warm the processes up.</summary>
    public async Task PrepareAsync(CancellationToken cancellation)
    {
        await Aging.AgeKeysAsync(system, options.Keys, progress, cancellation);
        progress.Report($"warming up for {options.WarmUp.TotalSeconds:0} s");
        var loop = new ClosedLoop(system, options.Keys);
        await loop.RunAsync(BenchWorkload.MostClients, WarmUpCounter, Mix, options.WarmUp, TimeSpan.Zero, cancellation);
    }

    /// <inheritdoc/>
    public IReadOnlyList<BenchWorkload> VariantsOf(BenchWorkload workload) => workload.Kind switch
    {
        OperationKind.Put or OperationKind.PutOfOne when system.Name is SystemNames.Etcd => [workload, workload.Keyed()],
        OperationKind.PutOfOne => [workload, workload.Unkeyed()],
        _ => [workload],
    };

    /// <summary>Measures one workload.</summary>
    /// <exception cref="ClusterException">An answer was wrong.</exception>
    public Task<Measurement> MeasureAsync(BenchWorkload workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        progress.Report(workload.Title);
        return Measurement.TakeAsync(system.Members, () => RunWindowAsync(workload, warmUp, cancellation), options.Window, cancellation);
    }

    private async Task<LoadMeter> RunWindowAsync(BenchWorkload workload, TimeSpan warmUp, CancellationToken cancellation)
    {
        var hotKey = $"counter-{Guid.NewGuid():N}";
        var loop = new ClosedLoop(system, options.Keys, workload.Idempotency);
        if (workload.Kind != OperationKind.Increment)
            return await RunAsync();

        var aging = await Aging.AgeCounterAsync(() => system.Endpoints[0].IncrementAsync(hotKey, cancellation));
        var meter = await RunAsync();
        meter.Add(aging);
        await HotCounter.VerifyAsync(system, hotKey, meter.Done, meter.Unknown, cancellation);
        return meter;

        Task<LoadMeter> RunAsync() => loop.RunAsync(workload.Clients, hotKey, _ => workload.Kind, warmUp, options.Window, cancellation);
    }

    private static OperationKind Mix(BenchClient client) => (client.Choose(4), client.Number < IncrementingClients) switch
    {
        (0, true) => OperationKind.Increment,
        (0 or 1, _) => OperationKind.Put,
        (2, _) => OperationKind.Get,
        _ => OperationKind.StaleGet,
    };
}
