using System.Text.Json.Serialization;
using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>The results of one client on one system.</summary>
/// <param name="System">The row's name.</param>
/// <param name="Rounds">One measurement per round, in order.</param>
internal sealed record ScalingRow(string System, [property: JsonIgnore] IReadOnlyList<Measurement> Rounds)
{
    public Measurement Median => Measurement.MedianOf(Rounds);

    public double? OperationsPerRequest { get; init; }

    public double? DiskBytesPerRequest { get; init; }

    public long? PrivateBytes { get; init; }

    public double? BusiestCpuMicros { get; init; }

    /// <summary>This row's <see cref="RatioTo"/> for each row, by name.</summary>
    public IReadOnlyDictionary<string, double?>? Ratios { get; init; }

    /// <summary>
    /// The median of the rounds' ratios, or null if the baseline never completed a request. The machine's speed drifts, so the ratio of
    /// two medians could compare windows that are minutes apart.
    /// </summary>
    public double? RatioTo(ScalingRow baseline)
    {
        var ratios = Rounds.Zip(baseline.Rounds)
            .Where(round => round.Second.OpsPerSecond > 0)
            .Select(round => round.First.OpsPerSecond / round.Second.OpsPerSecond)
            .ToList();
        return ratios is [] ? null : Measurement.Median(ratios);
    }
}
