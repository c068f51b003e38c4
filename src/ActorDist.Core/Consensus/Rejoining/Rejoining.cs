namespace ActorDist.Core.Consensus;

/// <summary>
/// Decides how a restarted node rejoins its cluster. It joins a running Akka cluster if it finds one. Otherwise one node forms a new one,
/// but only with the support of a majority of the replicas, because a partitioned node cannot tell whether the others are running. Two Akka
/// clusters can still arise, if a minority survived or a wiped node started alone. The one without a majority then restarts. This class
/// does no I/O: each call receives the node's state.
/// </summary>
public sealed class Rejoining
{
    /// <summary>Milliseconds for which a peer's report stays valid.</summary>
    public const long Fresh = 5_000;

    /// <summary>Milliseconds to wait for silent replicas, in case one of them is in a running cluster.</summary>
    public const long Settle = 3_000;

    /// <summary>
    /// How long a peer's report counts as evidence of another cluster, in milliseconds. It spans two reports, which come at least once a
    /// minute.
    /// </summary>
    private const long ConflictExpiry = 150_000;

    /// <summary>
    /// How many milliseconds a lone empty node waits for an empty seed to join it, before it restarts to join that seed instead.
    /// </summary>
    private const long LongSettle = 15_000;

    private readonly Dictionary<ReplicaId, (Whereabouts Said, long At)> _heard = [];
    private readonly HashSet<ReplicaId> _seeds = [];
    private long? _followedSince;
    private long? _apartSince;

    /// <summary>Whether a seed or a remembered peer has not answered yet.</summary>
    internal bool HasSilentPeers { get; set; }

    /// <summary>Records a peer's membership report.</summary>
    /// <returns>Whether the report is new or changed, so that this node should respond.</returns>
    public bool Hear(Whereabouts other, long now)
    {
        ArgumentNullException.ThrowIfNull(other);
        var isNews = !_heard.TryGetValue(other.Standing.Self.Id, out var last) || now - last.At > Fresh
            || (last.Said.IsMember, last.Said.HasMajority, last.Said.Follows) != (other.IsMember, other.HasMajority, other.Follows);
        _heard[other.Standing.Self.Id] = (other, now);
        return isNews;
    }

    /// <summary>Notes that a disk's node is one of this node's seeds. A node with an empty disk belongs to the cluster of its seeds.</summary>
    public void AddSeed(ReplicaId disk) => _seeds.Add(disk);

    /// <summary>Decides the next step. Called periodically and after a peer's report.</summary>
    /// <param name="self">This node's durable state.</param>
    /// <param name="isMember">Whether this node is in an Akka cluster.</param>
    /// <param name="together">The replica IDs of that cluster's other members.</param>
    /// <param name="now">The time in milliseconds.</param>
    public RejoiningStep Look(Standing self, bool isMember, IReadOnlyCollection<ReplicaId> together, long now)
    {
        ArgumentNullException.ThrowIfNull(self);
        ArgumentNullException.ThrowIfNull(together);
        var others = _heard.Values.Where(heard => now - heard.At <= Fresh).Select(heard => heard.Said)
            .Where(other => other.Standing.Self.Id != self.Self.Id && !together.Contains(other.Standing.Self.Id)).ToList();
        if (isMember)
            return LookOutside(self, together, others, now);
        if (self.Configuration.Epoch > 0)
            return LookForCluster(self, others, now);
        return new RejoiningStep(new Whereabouts(self, IsMember: false, HasMajority: false, Follows: null));
    }

    /// <summary>Restarts a node without a majority, because the quarantine blocks the reports that would make it rejoin.</summary>
    /// <param name="self">This node's report.</param>
    /// <param name="isUp">Whether this node is a full member, and neither joining nor leaving.</param>
    /// <param name="peer">The node that has quarantined this one.</param>
    /// <param name="isOutside">Whether that is a known peer outside this node's Akka cluster.</param>
    internal static RejoiningStep AfterQuarantine(Whereabouts self, bool isUp, string peer, bool isOutside) => new(self)
    {
        StartAgain = isUp && isOutside && !self.HasMajority
            ? $"{peer} has removed it, and its own side has no majority of the replicas"
            : null,
    };

    /// <summary>Finds a node of an existing cluster that this empty disk belongs to. It needs no majority to forbid a bootstrap.</summary>
    internal Standing? FindExisting(Standing self, long now) => _heard.Values
        .Where(heard => now - heard.At <= ConflictExpiry)
        .GroupBy(heard => heard.Said.Standing.Self.Name, StringComparer.Ordinal)
        .Select(disks => disks.MaxBy(heard => heard.At).Said.Standing)
        .FirstOrDefault(other => other.Configuration.Epoch > 0 && EmptyDiskBelongsTo(self, other));

    /// <summary>Finds a node of a running cluster that this node should have joined instead of its own.</summary>
    /// <param name="self">What this node's disk knows.</param>
    /// <param name="now">In milliseconds.</param>
    /// <param name="together">The disks of the other members of this node's cluster.</param>
    internal Standing? FindConflict(Standing self, long now, params IReadOnlyCollection<ReplicaId> together) => _heard.Values
        .Where(heard => now - heard.At <= ConflictExpiry && heard.Said is { IsMember: true, HasMajority: true })
        .Select(heard => heard.Said.Standing)
        .FirstOrDefault(other => !string.Equals(other.Cluster, self.Cluster, StringComparison.Ordinal)
            && ((HasOutgrown(other.Configuration, self.Configuration) && EmptyDiskBelongsTo(self, other)) || WasLeftOut(other, self, together)));

    /// <summary>Whether this cluster was bootstrapped without a seed, and with a node that the seed's cluster expects as a replica.</summary>
    private bool WasLeftOut(Standing seed, Standing self, IReadOnlyCollection<ReplicaId> together) =>
        self.Configuration.Epoch == 1 && _seeds.Contains(seed.Self.Id) && !HasName(self.Configuration, seed.Self.Name)
        && self.Configuration.Members.Any(own => (own.Id == self.Self.Id || together.Contains(own.Id)) && HasName(seed.Configuration, own.Name));

    private static bool HasName(Configuration replicas, string name) =>
        replicas.Members.Any(member => string.Equals(member.Name, name, StringComparison.Ordinal));

    /// <summary>
    /// Whether the other cluster takes precedence: it has changed its replica set, and this one has not and is smaller or a single node. So
    /// at most one side reports a conflict, and a cluster restored at full size stays in service if the old one returns.
    /// </summary>
    private static bool HasOutgrown(Configuration other, Configuration own) =>
        own.Epoch == 1 && other.Epoch > 1 && (own.Members.Length == 1 || own.Members.Length < other.Members.Length);

    private bool EmptyDiskBelongsTo(Standing self, Standing other) => _seeds.Contains(other.Self.Id) || HasName(other.Configuration, self.Self.Name);

    /// <summary>Whether this node belongs to the other's cluster. An empty disk does if the other is a seed, or has a replica of this name.</summary>
    private bool BelongsTo(Standing self, Standing other) => self.Configuration.Epoch == 0
        ? EmptyDiskBelongsTo(self, other)
        : string.Equals(self.Cluster, other.Cluster, StringComparison.Ordinal) && other.Configuration.Epoch >= self.Configuration.Epoch;

    private static bool IsMajority(Configuration configuration, IEnumerable<ReplicaId> replicas) => configuration.IsMajority(
        replicas.Select(configuration.IndexOf).Where(index => index >= 0).Aggregate(0u, (votes, index) => votes | 1u << index));

    private static string Names(IEnumerable<Member> members) => string.Join(", ", members.Select(member => member.Name).Order(StringComparer.Ordinal));

    private RejoiningStep LookOutside(Standing self, IReadOnlyCollection<ReplicaId> together, List<Whereabouts> others, long now)
    {
        var step = new RejoiningStep(new Whereabouts(self, IsMember: true, IsMajority(self.Configuration, together.Append(self.Self.Id)), Follows: null));
        var majority = step.Says.HasMajority ? null : others.Find(other => other is { IsMember: true, HasMajority: true } && BelongsTo(self, other.Standing));

        // If this node is empty and alone, look for an empty seed with a separate Akka cluster. That happens if each node lists itself as
        // the first seed. The node with the lowest disk ID waits for the others to join it.
        var island = self.Cluster is not null || together.Any(disk => disk != self.Self.Id) ? null
            : others.Where(other => other is { IsMember: true, Standing.Cluster: null } && _seeds.Contains(other.Standing.Self.Id))
                .MinBy(other => other.Standing.Self.Id);
        if ((majority ?? island)?.Standing.Self is not { } target)
        {
            _apartSince = null;
            return step;
        }

        // Wait before restarting, because a node that has just joined may not know the other members yet.
        _apartSince ??= now;
        if (now - _apartSince < (majority is not null || target.Id.CompareTo(self.Self.Id) < 0 ? Settle : LongSettle))
            return step;
        return step with
        {
            StartAgain = majority is null ? $"its seed {target.Name} has formed a cluster too. Give every node the same seeds in the same order"
                : $"{target.Name} is in the cluster that has a majority of the replicas, and this node is in another",
        };
    }

    private RejoiningStep LookForCluster(Standing self, List<Whereabouts> others, long now)
    {
        others.RemoveAll(other => !string.Equals(other.Standing.Cluster, self.Cluster, StringComparison.Ordinal));
        var configuration = others.Select(other => other.Standing).Append(self).MaxBy(standing => standing.Configuration.Epoch)!.Configuration;
        var here = configuration.Members.Where(member => member.Id == self.Self.Id || others.Exists(other => other.Standing.Self.Id == member.Id)).ToList();
        var says = new Whereabouts(self, IsMember: false, IsMajority(configuration, here.Select(member => member.Id)), Follows: null);

        // Nodes may see different peers, but each supports only one candidate, so at most one candidate gets a majority.
        var leader = here.Cast<Member?>().FirstOrDefault(member =>
            member!.Value.Id == self.Self.Id ? says.HasMajority : others.Exists(other => other.Standing.Self.Id == member.Value.Id && other.HasMajority));
        var step = new RejoiningStep(says with { Follows = leader?.Id });
        var isFollowed = leader?.Id == self.Self.Id && IsMajority(
            configuration, others.Where(other => other.Follows == self.Self.Id).Select(other => other.Standing.Self.Id).Append(self.Self.Id));
        _followedSince = isFollowed ? _followedSince ?? now : null;

        if (others.Where(other => other.IsMember).OrderByDescending(other => other.HasMajority).ThenBy(other => other.Standing.Self.Id).FirstOrDefault() is { } inside)
            return step with { Join = inside.Standing.Self.Id };

        // The only replica needs no support, so it would form a new cluster before the running members could answer.
        var isOnlyReplica = isFollowed && configuration.Members.Length == 1;
        if (isOnlyReplica && HasSilentPeers && now - _followedSince < Settle)
            return step with { Waits = "its peers to answer, because they may still be running" };

        var areAllPresent = here.Count == configuration.Members.Length;
        if (isFollowed && (areAllPresent || now - _followedSince >= Settle))
            return step with { Begin = true };
        if (leader is not null)
            return step with { Waits = $"the other nodes to agree that {leader.Value.Name} re-forms the cluster" };

        var present = here.Count == 0 ? "none" : Names(here);
        return step with { Waits = $"a majority of its replicas {Names(configuration.Members)} (present: {present})" };
    }
}
