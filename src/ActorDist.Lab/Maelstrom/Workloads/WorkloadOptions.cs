namespace ActorDist.Lab.Maelstrom.Workloads;

/// <summary>What workloads can be told.</summary>
/// <param name="Nodes">The nodes' names.</param>
/// <param name="Concurrency">How many operations may be in flight.</param>
/// <param name="Topology">Which nodes are told to be neighbours.</param>
/// <param name="ConsistencyModels">What transactions must keep.</param>
/// <param name="KeyCount">On how many keys transactions work at a time; null for the workload's own number.</param>
/// <param name="MaxTransactionLength">How many steps a transaction has at most.</param>
/// <param name="MaxWritesPerKey">How often a key is written.</param>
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
