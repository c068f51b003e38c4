using ActorDist.Autoscale.Requests.Keyed;
using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;
using ActorDist.Core.Transactions;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.SimulationHost.Faults;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Reads the disks after the clients have stopped, until everything with a retention is gone.</summary>
internal sealed class LeakCheck(IReadOnlyList<SimulatedNode> nodes, FaultInjector faults)
{
    /// <summary>The shortest retention that the node accepts.</summary>
    public static readonly string[] Settings =
        ["actordist.idempotency.remember=24s", "actordist.registers.collect-after=6s", "actordist.registers.operation-timeout=3s"];

    /// <summary>Clients stop retrying well within that retention.</summary>
    public static readonly TimeSpan RetryFor = TimeSpan.FromSeconds(8);

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(300);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    /// <summary>Returns the leak, or null.</summary>
    public async Task<string?> RunAsync()
    {
        // First check expiry with one node down, because it needs only a majority. Then heal and check tombstone collection, which needs
        // every replica. Prefer the first node, which is the most likely to have a duty of its own.
        var down = Random.Shared.Next(2) == 0 ? nodes[0] : nodes.Shuffle().First();
        string? unexpired = null;
        await faults.ApplyAsync(
            new ScheduledFault("kill", At: 0, For: 0, [down.Name]),
            async () => unexpired = await WaitForNoneAsync(nodes.Where(node => node != down), node => FindAsync(node, Expiring)));
        if (unexpired is not null)
            return $"with {down.Name} down, {unexpired}";
        await faults.HealAsync(CancellationToken.None);
        return await WaitForNoneAsync(nodes, node => FindAsync(node, Garbage))
            ?? await WaitForNoneAsync(nodes, node => node.CallAsync((QuorumStore store) => Task.FromResult(store.Hints.Count > 0 ? "hints" : null)));
    }

    private static string? Expiring(RegisterKey key, RegisterState state) =>
        state.Exists && key.Kind is KeyRecordStateMachine.KindName or TransactionResultStateMachine.KindName && !IsUptimeNote(key)
            ? "the idempotency record"
            : null;

    /// <summary>
    /// Whether the key is an uptime note. Those are not leaks: there is at most one per period, and they must last as long as the scaling
    /// requests.
    /// </summary>
    private static bool IsUptimeNote(RegisterKey key) =>
        key.Text.StartsWith($"{KeyRecordStateMachine.KindName}/{KeyLifetime.Notes:x16}", StringComparison.Ordinal);

    private static string? Garbage(RegisterKey key, RegisterState state) =>
        !state.Exists ? "the tombstone"
        : key.Kind is SessionMachine.KindName && !SessionMachine.StateOf(state.Content).IsEmpty ? "an abandoned session in"
        : Expiring(key, state);

    private static Task<string?> FindAsync(SimulatedNode node, Func<RegisterKey, RegisterState, string?> describe) =>
        node.CallAsync((AcceptorStore store) => Task.FromResult(store.Scan(after: null, int.MaxValue, out _)
            .Select(each => describe(each.Key, RegisterState.Decode(each.Value.State)) is { } kind ? $"{kind} {each.Key}" : null)
            .FirstOrDefault(found => found is not null)));

    private static async Task<string?> WaitForNoneAsync(IEnumerable<SimulatedNode> nodes, Func<SimulatedNode, Task<string?>> find)
    {
        foreach (var node in nodes)
        {
            string? found = null;
            if (!await Polling.UntilAsync(async _ => (found = await find(node)) is null, Timeout, Interval, CancellationToken.None))
                return $"{node.Name} still stores {found} after {Timeout.TotalSeconds:0} s without clients";
        }

        return null;
    }
}
