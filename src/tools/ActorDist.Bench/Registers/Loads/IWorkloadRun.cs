namespace ActorDist.Bench.Registers.Loads;

/// <summary>Runs workloads on a started system. Implementations that own connections are <see cref="IDisposable"/>.</summary>
/// <typeparam name="TWorkload">The workload type.</typeparam>
internal interface IWorkloadRun<TWorkload>
{
    /// <summary>Loads the keys and warms the processes up.</summary>
    Task PrepareAsync(CancellationToken cancellation);

    /// <summary>Whether the system supports a workload.</summary>
    bool Does(TWorkload workload) => true;

    /// <summary>The forms in which this system runs a workload. Each gets its own window in every round.</summary>
    IReadOnlyList<TWorkload> VariantsOf(TWorkload workload) => [workload];

    /// <summary>Measures one window of a workload, after it has run for a while.</summary>
    Task<Measurement> MeasureAsync(TWorkload workload, TimeSpan warmUp, CancellationToken cancellation);
}
