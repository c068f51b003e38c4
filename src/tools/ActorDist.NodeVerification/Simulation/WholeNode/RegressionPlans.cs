using System.Text.Json;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>
/// The plans of <c>tests/simulation-plans</c>. They reach states that random faults rarely do, so seeds search near them.
/// </summary>
internal static class RegressionPlans
{
    private const string Prefix = "plans/";

    /// <summary>The plans and the scenarios, by their file names without the extension.</summary>
    public static IReadOnlyDictionary<string, ClusterPlan> ByName { get; } = typeof(RegressionPlans).Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
        .ToDictionary(name => name[Prefix.Length..], Read, StringComparer.Ordinal);

    public static IReadOnlyList<ClusterPlan> All { get; } =
        [.. ByName.OrderBy(each => each.Key, StringComparer.Ordinal).Select(each => each.Value)];

    /// <summary>Shifts a plan against the nodes' timers. If it expects no particular outcome, each fault also moves by itself.</summary>
    public static ClusterPlan Vary(ClusterPlan plan, Random random)
    {
        var shift = random.Next(1, 1000) / 1000.0;
        var jitter = plan.Expect.Count == 0 ? 0.2 : 0;
        var faults = plan.Faults.Select(fault => fault with
        {
            At = Math.Round(fault.At + shift + (jitter * random.NextDouble() * Math.Min(fault.For, 10)), 3),
            For = Math.Round(fault.For * (1 + (jitter * ((2 * random.NextDouble()) - 1))), 3),
        });
        return plan with
        {
            Reaches = [],
            Faults = [.. faults.OrderBy(fault => fault.At)],
            Bursts = [.. plan.Bursts.Select(burst => burst with { At = Math.Round(burst.At + shift, 3) })],
            Expect = [.. plan.Expect.Select(expectation => expectation with { At = Math.Round(expectation.At + shift, 3) })],
        };
    }

    private static ClusterPlan Read(string resource)
    {
        using var json = typeof(RegressionPlans).Assembly.GetManifestResourceStream(resource)!;
        return JsonSerializer.Deserialize<ClusterPlan>(json, ClusterPlan.Json)!;
    }
}
