namespace ActorDist.Course.Experiments.Overload;

/// <summary>The measurements under a rising load.</summary>
/// <param name="Capacity">The best rate before, during or after it, in requests per second.</param>
/// <param name="Windows">One for each of <see cref="Steps"/>.</param>
/// <param name="After">A window at half the capacity, starting five seconds after the burst.</param>
/// <param name="ResidentMiB">The memory of the largest node, at capacity and at the end of the burst.</param>
internal sealed record LoadRampResult(double Capacity, IReadOnlyList<OfferedLoad.Window> Windows, OfferedLoad.Window After, (long Before, long After) ResidentMiB)
{
    /// <summary>Multiples of the capacity. The last one is repeated, and its median counts.</summary>
    public static readonly double[] Steps = [0.5, 1, 2, 3, 3, 3, 3, 3];

    /// <summary>The multiple of the capacity that the clients really offered at the highest step.</summary>
    public double Overload => MedianAt(Steps[^1], window => window.Offered) / Capacity;

    public double ShareAt(double step) => MedianAt(step, window => window.Goodput) / Capacity;

    public double MedianAt(double step, Func<OfferedLoad.Window, double> value)
    {
        var values = Windows.Where((_, i) => Steps[i] == step).Select(value).Order().ToList();
        return values[values.Count / 2];
    }
}
