namespace ActorDist.Bench.Registers.Loads;

/// <summary>The clients of one system that is started. Those that have connections of their own are <see cref="IDisposable"/>.</summary>
/// <typeparam name="TWorkload">What they can be asked to do.</typeparam>
internal interface IWorkloadRun<in TWorkload>
{
    /// <summary>Loads the keys and warms the processes up.</summary>
    Task PrepareAsync(CancellationToken cancellation);

    /// <summary>Whether the system has what a workload asks for.</summary>
    bool Does(TWorkload workload) => true;

    /// <summary>Measures one window of a workload, after it has run for a while.</summary>
    Task<Measurement> MeasureAsync(TWorkload workload, TimeSpan warmUp, CancellationToken cancellation);
}
