using ActorDist.NodeVerification.Simulation;

namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary>The workloads by their names.</summary>
internal static class AllWorkloads
{
    private const int Keys = 10;

    private static readonly Dictionary<string, Func<WorkloadOptions, SeededRandom, Workload>> Known = new(StringComparer.Ordinal)
    {
        ["echo"] = (_, random) => new Echo(random),
        ["unique-ids"] = (_, _) => new UniqueIds(),
        ["broadcast"] = (options, random) => new GrowingSet(random, Network.Topology.Of(options.Topology, options.Nodes)),
        ["g-set"] = (_, random) => new GrowingSet(random, topology: null),
        ["g-counter"] = (_, random) => new Counter(random, onlyGrows: true),
        ["pn-counter"] = (_, random) => new Counter(random, onlyGrows: false),
        ["lin-kv"] = (options, random) => new LinearizableKeys(random, options.Nodes.Count, options.Clients),
        ["txn-list-append"] = (options, random) => OfTransactions(options, random, "append"),
        ["txn-rw-register"] = (options, random) => OfTransactions(options, random, "w"),
        ["kafka"] = (options, random) => new Logs(random, Pool(options, random), options),
    };

    /// <summary>All names.</summary>
    public static IReadOnlyCollection<string> Names => Known.Keys;

    /// <summary>Creates the named workload.</summary>
    public static Workload Create(string name, WorkloadOptions options, SeededRandom random) => Known[name](options, random);

    private static Transactions OfTransactions(WorkloadOptions options, SeededRandom random, string write) =>
        new(random, Pool(options, random), write, options.MaxTransactionLength, options.ConsistencyModels);

    private static KeyPool Pool(WorkloadOptions options, SeededRandom random) => new(random, options.KeyCount ?? Keys, options.MaxWritesPerKey);
}
