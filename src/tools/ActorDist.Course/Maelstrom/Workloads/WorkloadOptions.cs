namespace ActorDist.Course.Maelstrom.Workloads;

/// <summary>Options of a workload.</summary>
/// <param name="Nodes">The nodes' names.</param>
/// <param name="Concurrency">How many operations may be in flight.</param>
/// <param name="Topology">The name of the broadcast topology.</param>
/// <param name="ConsistencyModels">The models to check transactions against.</param>
/// <param name="KeyCount">The number of active keys, or null for the default.</param>
/// <param name="MaxTransactionLength">How many steps a transaction has at most.</param>
/// <param name="MaxWritesPerKey">The number of writes after which a key is replaced.</param>
internal sealed record WorkloadOptions(
    IReadOnlyList<string> Nodes,
    int Concurrency,
    string Topology,
    IReadOnlyList<string> ConsistencyModels,
    int? KeyCount,
    int MaxTransactionLength,
    int MaxWritesPerKey)
{
    /// <summary>How many clients there are. Every node has one, even if fewer may work at once.</summary>
    public int Clients => Math.Max(Concurrency, Nodes.Count);

    /// <summary>The node that a client, or any of its processes, sends requests to.</summary>
    public string NodeOf(int process) => Nodes[process % Clients % Nodes.Count];
}
