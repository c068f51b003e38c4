using ActorDist.Lab.Simulation.WholeNode;
using ActorDist.SimulationHost.Faults;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Cuts one link, so that a replica of an operation-based set receives a removal before the addition that it removes.</summary>
internal static class CausalityCheck
{
    /// <summary>A periodic exchange can relay the addition first, but not in every round.</summary>
    private const int Rounds = 3;

    private static readonly CrdtProbe Set = new("op-set", "causality");

    /// <summary>Returns the violation, or null.</summary>
    public static async Task<string?> RunAsync(List<SimulatedNode> replicas, FaultInjector faults)
    {
        var (adder, remover, observer) = (replicas[0], replicas[1], replicas[2]);
        await Set.UpdateAsync(adder, new { Act = "add", Element = "first" }, "all");
        string? problem = null;
        await faults.ApplyAsync(new ScheduledFault("cut-link", At: 0, For: 0, [adder.Name, observer.Name]), async () =>
        {
            for (var round = 0; round < Rounds; round++)
            {
                await Set.UpdateAsync(adder, new { Act = "add", Element = "x" }, "majority");
                problem ??= await AwaitValueAsync(remover, "first x");
                await Set.UpdateAsync(remover, new { Act = "remove", Element = "x" }, "majority");
            }
        });
        await faults.HealAsync(CancellationToken.None);
        // The observer has all additions once it has the adder's last one.
        await Set.UpdateAsync(adder, new { Act = "add", Element = "last" }, "local");
        return problem ?? await AwaitValueAsync(observer, "first last");
    }

    private static async Task<string?> AwaitValueAsync(SimulatedNode node, string expected)
    {
        string? shown = null;
        return await MachineFaults.UntilAsync(async () => expected.Equals(shown = await Set.ReadAsync(node), StringComparison.Ordinal))
            ? null
            : $"causality: op-set/causality is '{shown}' on {node.Name} instead of '{expected}'";
    }
}
