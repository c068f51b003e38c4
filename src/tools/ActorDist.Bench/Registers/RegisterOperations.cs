using System.Globalization;

namespace ActorDist.Bench.Registers;

/// <summary>Counts the nodes' register operations, including those of background work, from their metrics.</summary>
internal static class RegisterOperations
{
    private const string Metric = "actordist_register_operation_duration_seconds_count";

    /// <summary>The sum over all members, or null if one of them has no count.</summary>
    public static async Task<double?> CountAsync(IEnumerable<ISystemMember> members, CancellationToken cancellation)
    {
        var counts = await Task.WhenAll(members.Select(member => member.CountOperationsAsync(cancellation)));
        return Array.Exists(counts, count => count is null) ? null : counts.Sum();
    }

    /// <summary>Sums the metric's series on one node's Prometheus page.</summary>
    public static double Parse(string page) => page.Split('\n')
        .Where(line => line.StartsWith(Metric, StringComparison.Ordinal))
        .Sum(line => double.Parse(line[(line.LastIndexOf('}') + 2)..].Split(' ')[0], CultureInfo.InvariantCulture));
}
