using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.SimulationHost.Faults;

namespace ActorDist.SimulationHost.Checks;

/// <summary>
/// Cuts one link, so that a replica of a set receives a removal before the additions that came before it. The removed element must go, and
/// the others must stay.
/// </summary>
internal sealed class CausalityCheck(string type)
{
    /// <summary>A periodic exchange can relay the additions first, but not in every round.</summary>
    private const int Rounds = 3;

    private readonly CrdtProbe _set = new(type, $"causality-{type}");

    /// <summary>Returns the violation, or null.</summary>
    public async Task<string?> RunAsync(List<SimulatedNode> replicas, FaultInjector faults)
    {
        var (adder, remover, observer, kept) = (replicas[0], replicas[1], replicas[2], "first");
        await AddAsync(kept, "all");
        string? problem = null;
        await faults.ApplyAsync(new ScheduledFault("cut-link", At: 0, For: 0, [adder.Name, observer.Name]), async () =>
        {
            for (var round = 0; round < Rounds; round++)
            {
                await AddAsync($"kept{round}", "local");
                await AddAsync("x", "majority");
                kept = $"{kept} kept{round}";
                problem ??= await AwaitValueAsync(remover, $"{kept} x");
                await _set.UpdateAsync(remover, new { Act = "remove", Element = "x" }, "majority");
            }
        });
        await faults.HealAsync(CancellationToken.None);
        // The observer has all additions once it has the adder's last one.
        await AddAsync("last", "local");
        return problem ?? await AwaitValueAsync(observer, $"{kept} last");

        Task AddAsync(string element, string level) => _set.UpdateAsync(adder, new { Act = "add", Element = element }, level);
    }

    private async Task<string?> AwaitValueAsync(SimulatedNode node, string expected)
    {
        string? shown = null;
        return await MachineFaults.UntilAsync(async () => expected.Equals(shown = await _set.ReadAsync(node), StringComparison.Ordinal))
            ? null
            : $"causality: {type}/causality-{type} is '{shown}' on {node.Name} instead of '{expected}'";
    }
}
