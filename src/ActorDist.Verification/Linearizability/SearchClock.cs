using System.Diagnostics;

namespace ActorDist.Verification.Linearizability;

/// <summary>The clock of <see cref="SearchBudget.Time"/>. In a simulation, computing takes no virtual time, so CPU time counts too.</summary>
internal static class SearchClock
{
    private static readonly bool CountsCpuTime = AppContext.TryGetSwitch("ActorDist.Verification.CountCpuTime", out var isOn) && isOn;

    /// <summary>In the units of <see cref="Stopwatch"/>.</summary>
    public static long Now =>
        Stopwatch.GetTimestamp() + (CountsCpuTime ? (long)(Environment.CpuUsage.TotalTime.TotalSeconds * Stopwatch.Frequency) : 0);
}
