namespace ActorDist.Bench.Registers.Loads;

/// <summary>The key count and durations of a benchmark.</summary>
/// <param name="Keys">Keys that are loaded first.</param>
/// <param name="WarmUp">The duration of the mixed load after each start, which lets the JIT finish.</param>
/// <param name="Window">How long a workload is measured.</param>
internal sealed record LoadOptions(int Keys, TimeSpan WarmUp, TimeSpan Window)
{
    private static readonly TimeSpan MostWorkloadWarmUp = TimeSpan.FromSeconds(2);

    /// <summary>How long a workload runs before it is measured.</summary>
    public TimeSpan WorkloadWarmUp => WarmUp < MostWorkloadWarmUp ? WarmUp : MostWorkloadWarmUp;
}
