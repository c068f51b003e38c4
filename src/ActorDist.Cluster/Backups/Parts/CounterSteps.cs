using System.Globalization;
using System.Text.Json.Nodes;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Rebuilds an <c>op-counter</c> from its value. The value has 128 bits, but an increment has only 64.</summary>
internal static class CounterSteps
{
    /// <summary>Keeps a damaged backup from causing endless work.</summary>
    private const int MaxSteps = 100_000;

    /// <summary>The increments that are still missing. There are none if a client has changed the counter.</summary>
    /// <param name="value">The value in the backup.</param>
    /// <param name="shown">The value that an interrupted restore has left, or null if the counter does not exist.</param>
    /// <exception cref="FormatException">The value is not a whole number, or is too large.</exception>
    public static List<long> To(JsonNode value, JsonNode? shown)
    {
        var target = Parse(value);
        var step = target < 0 ? long.MinValue : long.MaxValue;
        if (target / step > MaxSteps)
            throw new FormatException($"the counter {target} is too large to restore");

        List<long> steps = [.. Enumerable.Repeat(step, (int)(target / step)), (long)(target % step)];
        if (shown is null)
            return steps;

        var (done, remainder) = Int128.DivRem(Parse(shown), step);
        var isPartlyRestored = remainder == 0 && done > 0 && done < steps.Count;
        return isPartlyRestored ? steps[(int)done..] : [];
    }

    private static Int128 Parse(JsonNode number) =>
        Int128.TryParse(number.ToString(), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var parsed)
            ? parsed
            : throw new FormatException("the value of a counter must be a whole number");
}
