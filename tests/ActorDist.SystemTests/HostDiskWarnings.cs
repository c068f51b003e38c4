using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorDist.SystemTests;

/// <summary>A node rightly warns if this machine's disk is nearly full or slow, but an expected answer cannot predict that.</summary>
internal static partial class HostDiskWarnings
{
    [GeneratedRegex(@"The disk is slow: a write took \d{4,} ms", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex SlowWrite { get; }

    /// <summary>Measures the disk against the limits in docs/operate/check-health.md, so that a false warning still fails a test.</summary>
    public static bool IsNearlyFull(string folder)
    {
        const long TenGiB = 10L << 30;
        var disk = new DriveInfo(folder);
        return disk.AvailableFreeSpace < Math.Min(disk.TotalSize / 10, TenGiB);
    }

    /// <summary>Turns a body of /ready or /v1/health into the one that the node would give on a healthy disk.</summary>
    public static void Remove(JsonObject body, bool isNearlyFull)
    {
        if ((body["reasons"] ?? body["causes"]) is not JsonArray warnings)
            return;

        var removed = warnings.RemoveAll(warning => DescribesHost($"{warning}", isNearlyFull));
        var wasOnlyCause = removed > 0 && warnings.Count == 0;
        if (wasOnlyCause && (string?)body["status"] is "warning")
            body["status"] = "ok";
    }

    /// <summary>The reasons in /ready that the node with this data folder would give on a healthy disk.</summary>
    public static IReadOnlyList<string> Without(IEnumerable<string> reasons, string folder)
    {
        var isNearlyFull = IsNearlyFull(folder);
        return [.. reasons.Where(reason => !DescribesHost(reason, isNearlyFull))];
    }

    private static bool DescribesHost(string warning, bool isNearlyFull)
    {
        if (warning.Contains("The disk is nearly full", StringComparison.Ordinal))
            return isNearlyFull;

        return SlowWrite.IsMatch(warning);
    }
}
