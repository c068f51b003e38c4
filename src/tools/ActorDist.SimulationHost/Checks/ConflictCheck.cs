using ActorDist.NodeVerification.Workloads;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost.Checks;

/// <summary>
/// Makes conflicting updates of CRDTs on the two sides of a partition. The random workloads can seldom prove that two updates were
/// concurrent, so they must usually accept either winner.
/// </summary>
internal sealed class ConflictCheck(SimulatedNode one, SimulatedNode other)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly object Add = new { Act = "add", Element = "x" }, Remove = new { Act = "remove", Element = "x" };
    private static readonly object Enable = new { Act = "enable" }, Disable = new { Act = "disable" };
    private static readonly object SetA = new { Act = "set", Value = "a" }, SetB = new { Act = "set", Value = "b" };

    /// <summary>
    /// Pairs of concurrent updates with their expected result. The first is also applied to all replicas before the partition.
    /// </summary>
    private static readonly (string Type, object First, object Second, string Result)[] Conflicts =
    [
        ("orset", Add, Remove, "x"),
        ("aw-set", Add, Remove, "x"),
        ("op-set", Add, Remove, "x"),
        ("rw-set", Add, Remove, ""),
        ("2p-set", Add, Remove, ""),
        ("aw-graph", Add, Remove, "vertices/x"),
        ("ew-flag", Enable, Disable, "on"),
        ("dw-flag", Enable, Disable, ""),
        ("mv-register", SetA, SetB, "a b"),
        ("op-register", SetA, SetB, "a b"),
        ("resettable-counter", new { Act = "inc", By = 2 }, new { Act = "reset" }, "count2"),
    ];

    public Task PrepareAsync() => Task.WhenAll(Conflicts.Select(each => Crdt(each.Type).UpdateAsync(one, each.First, "all")));

    public Task DivergeAsync() => Task.WhenAll(Conflicts.SelectMany(each =>
        new[] { one, other }.Shuffle()
            .Zip([each.First, each.Second], (node, update) => Crdt(each.Type).UpdateAsync(node, update, "local"))));

    /// <summary>Call it after the partition has healed. Returns the violation, or null.</summary>
    public async Task<string?> CompareAsync()
    {
        foreach (var (node, (type, _, _, result)) in new[] { one, other }.SelectMany(_ => Conflicts, (node, conflict) => (node, conflict)))
        {
            string? shown = null;
            if (!await Polling.UntilAsync(
                async _ => result.Equals(shown = await Crdt(type).ReadAsync(node), StringComparison.Ordinal),
                WorkloadPlace.Convergence, Interval, CancellationToken.None))
            {
                return $"conflicts: after concurrent updates on {one.Name} and {other.Name}, {type}/conflict-{type} is '{shown}' on {node.Name} instead of '{result}'";
            }
        }

        return null;
    }

    private static CrdtProbe Crdt(string type) => new(type, $"conflict-{type}");
}
