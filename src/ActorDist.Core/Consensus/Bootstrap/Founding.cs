using System.Collections.Immutable;
using System.Globalization;

namespace ActorDist.Core.Consensus.Bootstrap;

/// <summary>
/// Bootstraps a cluster's first configuration exactly once. The first seed waits until every member reports that it has no configuration.
/// It asks them to bind their disks to a cluster named after its replica ID, and decides only when all have done so durably. If it returns
/// with a wiped disk, any original member that is present prevents a second bootstrap. This class does no I/O: each call receives the
/// node's durable state.
/// </summary>
/// <param name="isFounder">Whether this node is the first seed.</param>
/// <param name="replicas">The planned number of replicas.</param>
internal sealed class Founding(bool isFounder, int replicas)
{
    private readonly Dictionary<ReplicaId, Standing> _heard = [];

    /// <summary>Whether this node is the oldest member. Null if a seed list determines the bootstrapping node.</summary>
    public bool? IsOldest { get; set; }

    /// <summary>
    /// Whether this node must join an existing cluster and never bootstrap. The operator sets it, because an empty disk cannot tell a first
    /// start from a partition.
    /// </summary>
    internal bool JoinsOnly { get; init; }

    /// <summary>Why this node must not bootstrap now even if enough empty members are present, or null.</summary>
    internal string? Obstacle { get; set; }

    /// <summary>Handles a request to bind this disk to a cluster. An existing binding never changes.</summary>
    public static FoundingStep Join(Standing self, string cluster)
    {
        ArgumentNullException.ThrowIfNull(self);
        return self.Cluster is null ? new FoundingStep { Bind = cluster } : FoundingStep.Nothing;
    }

    /// <summary>Handles another node's report of its bootstrap state.</summary>
    public FoundingStep Hear(Standing self, Standing other)
    {
        ArgumentNullException.ThrowIfNull(self);
        ArgumentNullException.ThrowIfNull(other);
        _heard[other.Self.Id] = other;
        if (self.Configuration.Epoch > 0 || other.Configuration.Epoch == 0)
            return FoundingStep.Nothing;
        if (self.Cluster is { } own && !string.Equals(own, other.Cluster, StringComparison.Ordinal))
        {
            return new FoundingStep
            {
                Waits = $"this disk belongs to cluster {own}, node {other.Self.Name} to {other.Cluster}: "
                    + "start one of them with an empty data directory",
            };
        }

        return new FoundingStep { Bind = other.Cluster, Install = other.Configuration };
    }

    /// <summary>Decides the next bootstrap step. Called periodically.</summary>
    /// <param name="self">This node's durable state.</param>
    /// <param name="members">The current member count, including this node.</param>
    /// <param name="others">The known replica IDs of the other members.</param>
    public FoundingStep Look(Standing self, int members, IReadOnlyCollection<ReplicaId> others)
    {
        ArgumentNullException.ThrowIfNull(self);
        ArgumentNullException.ThrowIfNull(others);
        if (self.Configuration.Epoch > 0)
            return FoundingStep.Nothing;
        if (JoinsOnly)
        {
            return Wait("this node has not found its cluster. Start the other nodes, or fix the network. Turn off actordist.node.join-only "
                + "only if no cluster exists");
        }

        var heard = others.Select(id => _heard.GetValueOrDefault(id)).OfType<Standing>().ToList();
        if (ReasonToDefer(self, heard, others) is { } reason)
            return Wait(reason);
        if (Obstacle is not null)
            return Wait(Obstacle);

        // A member that has not reported may hold the configuration of an existing cluster.
        if (members < replicas || heard.Count + 1 < members)
        {
            return Wait(string.Create(
                CultureInfo.InvariantCulture,
                $"{heard.Count + 1} of {Math.Max(members, replicas)} nodes are present, and bootstrap requires all of them "
                + $"(actordist.node.replicas = {replicas})"));
        }

        var cluster = self.Self.Id.ToString();
        var stranger = heard.Find(standing => standing.Cluster is { } other && !string.Equals(other, cluster, StringComparison.Ordinal));
        if (stranger is not null)
        {
            return Wait($"node {stranger.Self.Name} belongs to cluster {stranger.Cluster}, whose bootstrapping node lost its disk. That "
                + "cluster stored no data, so start its nodes with empty data directories");
        }

        // Bind every disk first. If this node then loses its own, the others still know that a bootstrap has begun.
        var unbound = heard.Where(standing => standing.Cluster is null).Select(standing => standing.Self.Id).ToImmutableArray();
        if (!unbound.IsEmpty)
            return new FoundingStep { Join = unbound, Cluster = cluster };

        var firstReplicas = heard.Select(standing => standing.Self)
            .OrderBy(member => member.Name.Length).ThenBy(member => member.Name, StringComparer.Ordinal)
            .Take(replicas - 1)
            .Append(self.Self);
        return new FoundingStep { Bind = cluster, Install = Configuration.Stable(1, firstReplicas), Announce = true };
    }

    /// <summary>Why another node bootstraps, or null if this one does. If two nodes did, there would be two clusters.</summary>
    private string? ReasonToDefer(Standing self, List<Standing> heard, IReadOnlyCollection<ReplicaId> others)
    {
        // If seed lists differ, the first seed with the lowest disk ID bootstraps.
        var rivals = heard.Where(standing => isFounder && standing.IsFirstSeed).Select(standing => standing.Self.Id).ToList();
        var isLowestFirstSeed = isFounder && rivals.Append(self.Self.Id).Min() == self.Self.Id;

        // The oldest member or the lowest seed can change. A bootstrap that has begun stays with its node, whose ID names the cluster.
        string? begunBy = null;
        if (IsOldest is not null || rivals.Count > 0)
            begunBy = heard.Select(standing => standing.Cluster).Prepend(self.Cluster).FirstOrDefault(name => name is not null);

        if (begunBy is null && (IsOldest ?? isLowestFirstSeed))
            return null;
        if (string.Equals(begunBy, self.Self.Id.ToString(), StringComparison.Ordinal))
            return null;
        if (begunBy is not null && !others.Any(id => string.Equals(id.ToString(), begunBy, StringComparison.Ordinal)))
        {
            return $"the node with disk {begunBy} started the bootstrap and is missing. If that disk is lost, no data was stored yet: "
                + "start all nodes with empty data directories";
        }

        var founder = IsOldest is null ? "first seed" : "oldest member";
        return $"no node has reported a replica set yet. The {founder} bootstraps it once {replicas} nodes are up. "
            + "If they are, read its log";
    }

    private static FoundingStep Wait(string reason) => new() { Waits = reason };
}
