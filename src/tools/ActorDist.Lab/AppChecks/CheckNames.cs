using System.Globalization;

namespace ActorDist.Lab.AppChecks;

/// <summary>
/// The keys, values and IDs of one run. They start at random numbers, so that a run finds nothing of another in a database. Keys and
/// values fit into a 32-bit integer and into a string, whichever the application takes.
/// </summary>
internal sealed class CheckNames(Random random)
{
    /// <summary>Ten digits, and below the current Unix time, which many replies contain.</summary>
    private readonly long _firstValue = random.Next(100, 160) * 10_000_000L + random.Next(900) * 10_000L;

    private readonly long _firstKey = random.Next(10_000, 90_000) * 10_000L;

    public long ValueOf(int number) => _firstValue + number;

    public Dictionary<string, string> OfKey(int index)
    {
        var key = _firstKey + index;
        return new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["key"] = Text(key),
            ["guid"] = $"{key:x8}-0000-4000-9000-000000000000",
        };
    }

    public Dictionary<string, string> OfWrite(IReadOnlyDictionary<string, string> key, int number, long value, string? context) =>
        new(key, StringComparer.Ordinal)
        {
            ["value"] = Text(value),
            ["id"] = $"{_firstValue:x8}-0000-4000-8000-{number:x12}",
            ["n"] = Text(number),
            ["context"] = context ?? "null",
        };

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
