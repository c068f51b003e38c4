using ActorDist.Course.Maelstrom.Network;
using ActorDist.Course.Maelstrom.Workloads;

namespace ActorDist.Course.Maelstrom;

/// <summary>Options of a node test.</summary>
/// <param name="Workload">The workload's name.</param>
/// <param name="Program">The program as given on the command line.</param>
/// <param name="Arguments">Its arguments.</param>
/// <param name="Work">The workload's options.</param>
/// <param name="Latency">How long messages between nodes take.</param>
/// <param name="Rate">Operations per second.</param>
/// <param name="TimeLimit">How long clients work.</param>
/// <param name="Faults">The faults to inject.</param>
/// <param name="FaultInterval">The mean duration of a fault, and of the gap between faults.</param>
/// <param name="Recovery">The time that nodes get to converge before the final reads.</param>
/// <param name="Availability">The fraction of operations that must succeed, if any.</param>
/// <param name="Seed">The random seed.</param>
internal sealed record NodeTestOptions(
    string Workload,
    string Program,
    IReadOnlyList<string> Arguments,
    WorkloadOptions Work,
    Latency Latency,
    double Rate,
    TimeSpan TimeLimit,
    IReadOnlyList<string> Faults,
    TimeSpan FaultInterval,
    TimeSpan Recovery,
    double? Availability,
    int Seed)
{
    /// <summary>Prints the nodes' standard error.</summary>
    public bool LogErrors { get; init; }

    /// <summary>Prints every message when it is sent.</summary>
    public bool LogSent { get; init; }

    /// <summary>Prints every message when it arrives.</summary>
    public bool LogReceived { get; init; }
}
