using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Transactions;

/// <summary>One row of the table: so many clients, each with one transaction under way at a time.</summary>
/// <param name="Kind">What a transaction does.</param>
/// <param name="Keys">With how many keys.</param>
/// <param name="Clients">How many clients there are.</param>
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

    /// <summary>In words.</summary>
    public string Title => $"{Kind switch
    {
        TransactionKind.Write => "write",
        TransactionKind.Add => "add to the same",
        _ => "read",
    }} {Keys} {(Keys == 1 ? "key" : "keys")}, {Clients} {(Clients == 1 ? "client" : "clients")}";
}

/// <summary>What a transaction does.</summary>
internal enum TransactionKind
{
    /// <summary>Sets keys, any with the same probability.</summary>
    Write,

    /// <summary>Adds one to each of the keys that all clients add to (etcd: reads, compares, again until it succeeds).</summary>
    Add,

    /// <summary>Reads keys, any with the same probability.</summary>
    Read,
}
