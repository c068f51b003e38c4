using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Core.StateMachines;

namespace ActorDist.Bench.Curves;

/// <summary>An operation's cost as one parameter grows.</summary>
/// <param name="Name">The parameter.</param>
/// <param name="Operation">A description of the measured operation.</param>
/// <param name="Sizes">The parameter values, ascending.</param>
/// <param name="At">Describes the cluster's contents for a value.</param>
internal sealed record Curve(string Name, string Operation, IReadOnlyList<int> Sizes, Func<int, Population> At)
{
    private const int Few = 1000;
    private static readonly int[] Counts = [Few, 10_000, 100_000, 1_000_000];

    /// <summary>All curves. Sets, counters, tenants and values stop at the node's size limits.</summary>
    public static IReadOnlyList<Curve> All { get; } =
    [
        new("registers", "put", Counts, count => new Population(count, ItemOperations.PutRegister(BenchKeys.ValueBytes))),
        new("objects", "put into the quorum store", Counts, count => new Population(count, ItemOperations.PutObject(BenchKeys.ValueBytes))),
        new("groups", "scale by one", Counts, count => new Population(count, ItemOperations.ScaleGroupAsync) { Make = ItemOperations.CreateGroupAsync }),
        new("names", "read a tenant's group by name", [10, 100, Few], count =>
            new Population(count, ItemOperations.FindGroupOfOneTenantAsync) { Make = ItemOperations.CreateGroupOfOneTenantAsync }),
        new("locks", "open, acquire, close", Counts, count => new Population(count, ItemOperations.HoldLockAsync)),
        new("elements", "add to one set again", [Few, 20_000, 50_000, 100_000], count => new Population(count, ItemOperations.AddElementAsync)),
        new("counters", "increment a replicated one", Counts[..^1], count => new Population(count, ItemOperations.IncrementCounterAsync)),
        new("nodes", "put", [3, 5, 7, 9], nodes => new Population(Few, ItemOperations.PutRegister(BenchKeys.ValueBytes)) { Nodes = nodes }),
        new("bytes", "put", [16, 256, 4096, RegisterState.MaxContentBytes], bytes => new Population(Few, ItemOperations.PutRegister(bytes))),
        new("object-bytes", "put into the quorum store", [16, 4096, 65_536, 1_000_000], bytes => new Population(Few, ItemOperations.PutObject(bytes))),
    ];
}

/// <summary>A cluster's contents at one point of a curve.</summary>
/// <param name="Items">The number of registers, groups or other items.</param>
/// <param name="Use">The measured operation, applied to uniformly random items.</param>
internal sealed record Population(int Items, ItemOperation Use)
{
    /// <summary>Creates an item. By default, its first use does.</summary>
    public ItemOperation Make { get; init; } = Use;

    /// <summary>How many replicas.</summary>
    public int Nodes { get; init; } = NodeSystem.Size;
}
