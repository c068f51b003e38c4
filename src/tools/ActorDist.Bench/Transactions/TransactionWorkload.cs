using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Transactions;

/// <summary>One row of the results: a transaction kind, its key count and a number of closed-loop clients.</summary>
internal sealed record TransactionWorkload(TransactionKind Kind, int Keys, int Clients) : IWorkload
{
    /// <summary>All of them, in the order in which they run.</summary>
    public static IReadOnlyList<TransactionWorkload> All { get; } =
    [
        new(TransactionKind.Write, 1, BenchWorkload.MostClients),
        new(TransactionKind.Write, 2, BenchWorkload.MostClients),
        new(TransactionKind.Write, 5, BenchWorkload.MostClients),
        new(TransactionKind.Write, 1, 1),
        new(TransactionKind.Write, 2, 1),
        new(TransactionKind.Write, 5, 1),
        new(TransactionKind.Add, 1, BenchWorkload.MostClients),
        new(TransactionKind.Add, 2, BenchWorkload.MostClients),
        new(TransactionKind.Read, 1, BenchWorkload.MostClients),
        new(TransactionKind.Read, 2, BenchWorkload.MostClients),
        new(TransactionKind.Read, 5, BenchWorkload.MostClients),
    ];

    /// <summary>Whether its writes must be idempotent on etcd too. ActorDist's always are.</summary>
    internal bool IsKeyed { get; private init; }

    /// <summary>The label in tables.</summary>
    public string Title => $"{Kind switch
    {
        TransactionKind.Write when IsKeyed => "idempotently write",
        TransactionKind.Write => "write",
        TransactionKind.Add => "add to the same",
        _ => "read",
    }} {Keys} {(Keys == 1 ? "key" : "keys")}, {Clients} {(Clients == 1 ? "client" : "clients")}";

    /// <summary>The same writes with idempotency keys.</summary>
    public TransactionWorkload Keyed() => this with { IsKeyed = true };
}

/// <summary>What a transaction does.</summary>
internal enum TransactionKind
{
    /// <summary>Writes uniformly random keys.</summary>
    Write,

    /// <summary>Increments keys that all clients share (etcd: a compare-and-retry loop).</summary>
    Add,

    /// <summary>Reads uniformly random keys.</summary>
    Read,
}
