using System.Collections.Concurrent;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>Records why this node has not joined yet, for readiness messages.</summary>
internal sealed class JoinBoard : IExtension
{
    private readonly ConcurrentDictionary<Address, string> _faults = new();

    /// <summary>The members that this node joins through.</summary>
    public IReadOnlyList<Address> Seeds { get; internal set; } = [];

    /// <summary>The condition that a node with existing data is waiting for. Null for a new node.</summary>
    public string? Waits { get; internal set; }

    /// <summary>The discovery source and its status. Null if the node uses a seed list.</summary>
    public string? Search { get; internal set; }

    /// <summary>Describes another running cluster that this node should have joined, or is null.</summary>
    internal string? Conflict { get; set; }

    /// <summary>If this empty node has found an existing cluster to join, the name of one of its nodes. Otherwise null.</summary>
    internal string? Existing { get; set; }

    /// <summary>The board of an actor system.</summary>
    public static JoinBoard Get(ActorSystem system) => system.WithExtension<JoinBoard, Provider>();

    /// <summary>Explains why the node is not a member yet.</summary>
    public string Describe()
    {
        var others = Seeds.Select(seed => $"{seed.Host}:{seed.Port}{(_faults.TryGetValue(seed, out var fault) ? $" ({fault})" : "")}");
        if (Waits is { } waited)
        {
            return "The node has not joined a cluster yet. Its disk belongs to an existing cluster, so it will not "
                + $"bootstrap a new one. Waiting for {waited}. Contacting {string.Join(", ", others)}.";
        }

        if (Search is { } search)
            return $"The node has not joined a cluster yet. Discovering peers at {search}.";
        if (Seeds.Count == 0)
            return "The node has not joined a cluster.";
        return $"The node has not joined a cluster yet. Waiting for a reply from {string.Join(" or ", others)}. "
            + "Only the first seed can start a new cluster. If it is gone for good, remove it from the seeds of every node.";
    }

    /// <summary>Records the latest connection error for a seed.</summary>
    internal void Note(Address seed, string fault)
    {
        if (Seeds.Contains(seed))
            _faults[seed] = fault;
    }

    private sealed class Provider : ExtensionIdProvider<JoinBoard>
    {
        public override JoinBoard CreateExtension(ExtendedActorSystem system) => new();
    }
}
