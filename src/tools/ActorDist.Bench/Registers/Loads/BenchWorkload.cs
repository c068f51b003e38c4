namespace ActorDist.Bench.Registers.Loads;

/// <summary>One row of the results: an operation kind and a number of closed-loop clients.</summary>
internal sealed record BenchWorkload(string Name, OperationKind Kind, int Clients) : IWorkload
{
    /// <summary>The most clients of any workload.</summary>
    public const int MostClients = 64;

    private const int HotKeyClients = 8;

    /// <summary>All of them, in the order in which they run.</summary>
    public static IReadOnlyList<BenchWorkload> All { get; } =
    [
        new("put", OperationKind.Put, 1),
        new("put", OperationKind.Put, MostClients),
        new("linearizable get", OperationKind.Get, 1),
        new("linearizable get", OperationKind.Get, MostClients),
        new("stale get", OperationKind.StaleGet, MostClients),
        new("increment of one key", OperationKind.Increment, HotKeyClients),
        new("put or get of one key", OperationKind.PutOrGetOfOne, HotKeyClients),
        new("put of one key", OperationKind.PutOfOne, MostClients),
    ];

    /// <summary>Whether its puts carry idempotency keys.</summary>
    public Idempotency Idempotency { get; private init; }

    /// <summary>Name and clients.</summary>
    public string Title => $"{Name}, {Clients} {(Clients == 1 ? "client" : "clients")}";

    /// <summary>The same puts with idempotency keys.</summary>
    public BenchWorkload Keyed() => this with { Name = $"idempotent {Name}", Idempotency = Idempotency.Keyed };

    /// <summary>The same puts without idempotency keys.</summary>
    public BenchWorkload Unkeyed() => this with { Name = $"{Name} without idempotency keys", Idempotency = Idempotency.Unkeyed };
}
