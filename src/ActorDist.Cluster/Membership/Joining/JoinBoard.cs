using System.Collections.Concurrent;
using Akka.Actor;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>What keeps this node from joining, for people who ask why it is not ready.</summary>
public sealed class JoinBoard : IExtension
{
    private readonly ConcurrentDictionary<Address, string> _faults = new();

    /// <summary>The members that this node joins through.</summary>
    public IReadOnlyList<Address> Seeds { get; internal set; } = [];

    /// <summary>What a node waits for whose disk belongs to a cluster; null for one that founds or joins its first.</summary>
    public string? Waits { get; internal set; }

    /// <summary>Where this node looks for the others, and what it waits for there; null where it has a list of seeds.</summary>
    public string? Search { get; internal set; }

    /// <summary>Describes another running cluster that this node should have joined, or is null.</summary>
    internal string? Conflict { get; set; }

    /// <summary>The name of a node of an existing cluster that this empty node belongs to, or null.</summary>
    internal string? Existing { get; set; }

    /// <summary>The board of an actor system.</summary>
    public static JoinBoard Get(ActorSystem system) => system.WithExtension<JoinBoard, Provider>();

    /// <summary>One sentence for a node that is no member yet.</summary>
    public string Describe()
    {
        var others = Seeds.Select(seed => $"{seed.Host}:{seed.Port}{(_faults.TryGetValue(seed, out var fault) ? $" ({fault})" : "")}");
        return Waits is { } waited ? "The node has not joined a cluster yet. Its disk belongs to an existing cluster, so it will not "
            + $"bootstrap a new one. Waiting for {waited}. Contacting {string.Join(", ", others)}."
            : Search is { } search ? $"The node has not joined a cluster yet. Discovering peers at {search}."
            : Seeds.Count == 0 ? "The node has not joined a cluster."
            : $"The node has not joined a cluster yet. Waiting for a reply from {string.Join(" or ", others)}.";
    }

    /// <summary>Notes why a seed cannot be reached; the last reason counts.</summary>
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
