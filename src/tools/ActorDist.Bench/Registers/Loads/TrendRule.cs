namespace ActorDist.Bench.Registers.Loads;

/// <summary>
/// Rounds trend if their order is unlikely to be random (the Mann-Kendall test at the 5% level), and the medians of their first and
/// last halves differ by more than 10%. The test uses only ranks, so one disturbed round cannot make a trend.
/// </summary>
internal static class TrendRule
{
    /// <summary>With fewer rounds, no order is significant.</summary>
    public const int MinRounds = 5;

    private const double CriticalZ = 1.96;
    private const double ToleratedChange = 0.1;

    /// <summary>Returns the trend of rates in the order of their rounds, or null if there are too few.</summary>
    public static Trend? Of(IReadOnlyList<double> rates)
    {
        if (rates.Count < MinRounds)
            return null;

        var score = RisingMinusFallingPairs(rates);
        if (!IsSignificant(score, rates.Count) || !HalvesDiffer(rates))
            return Trend.None;

        return score > 0 ? Trend.Rising : Trend.Falling;
    }

    private static int RisingMinusFallingPairs(IReadOnlyList<double> rates)
    {
        var score = 0;
        for (var later = 1; later < rates.Count; later++)
        {
            for (var earlier = 0; earlier < later; earlier++)
                score += Math.Sign(rates[later] - rates[earlier]);
        }

        return score;
    }

    private static bool IsSignificant(int score, int rounds)
    {
        var variance = rounds * (rounds - 1) * ((2 * rounds) + 5) / 18.0;
        var z = (Math.Abs(score) - 1) / Math.Sqrt(variance);
        return z > CriticalZ;
    }

    private static bool HalvesDiffer(IReadOnlyList<double> rates)
    {
        var half = rates.Count / 2;
        var early = Measurement.Median(rates.Take(half));
        var late = Measurement.Median(rates.TakeLast(half));
        return Math.Abs(late - early) > ToleratedChange * early;
    }
}
