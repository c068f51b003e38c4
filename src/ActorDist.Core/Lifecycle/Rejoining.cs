using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;

namespace ActorDist.Core.Lifecycle;

/// <summary>
/// Decides how a restarted node rejoins its cluster. It joins a running Akka cluster if it finds one. Otherwise one node forms a new one,
/// but only with the support of a majority of the replicas, because a partitioned node cannot tell whether the others are running. Two Akka
/// clusters can still arise, if a minority survived or a wiped node started alone. One without a majority then restarts. This class
/// does no I/O: each call receives the node's state.
/// </summary>
internal sealed class Rejoining
{
    /// <summary>Milliseconds for which a peer's report stays valid.</summary>
    public const long Fresh = 5_000;

    /// <summary>Milliseconds to wait for the support of all replicas, in case one of them is in a running cluster or forms one.</summary>
    public const long Settle = 3_000;

    /// <summary>
    /// How long a peer's report counts as evidence of another cluster, in milliseconds. It spans two reports, which come at least once a
    /// minute.
    /// </summary>
    private const long ConflictExpiry = 150_000;

    /// <summary>
    /// How many milliseconds a lone empty node waits for an empty seed to join it, before it restarts to join that seed instead.
    /// </summary>
    private const long WaitForSeed = 15_000;

    private readonly Dictionary<ReplicaId, (Whereabouts Report, long At, bool IsSeed)> _heard = [];
    private long? _supportedSince;
    private long? _apartSince;

    /// <summary>Whether a seed or a remembered peer has not answered yet.</summary>
    internal bool HasSilentPeers { get; set; }

    public static bool IsMajority(Configuration configuration, IEnumerable<ReplicaId> replicas) =>
        configuration.IsMajority(replicas.Aggregate(0u, (votes, replica) => votes | configuration.BitOf(replica)));

    /// <summary>Records a peer's membership report.</summary>
    /// <returns>Whether the report is new or changed, so that this node should respond.</returns>
    public bool Hear(Whereabouts other, long now, bool isSeed = false)
    {
        var isKnown = _heard.TryGetValue(other.Standing.Self.Id, out var last) && now - last.At <= Fresh;
        _heard[other.Standing.Self.Id] = (other, now, isSeed || last.IsSeed);
        return !isKnown || Differs(last.Report, other);
    }

    /// <summary>Decides the next step. Called periodically and after a peer's report.</summary>
    /// <param name="self">This node's durable state.</param>
    /// <param name="isMember">Whether this node is in an Akka cluster.</param>
    /// <param name="together">The replica IDs of that cluster's other members.</param>
    /// <param name="now">The time in milliseconds.</param>
    public RejoiningStep Look(Standing self, bool isMember, IReadOnlyCollection<ReplicaId> together, long now)
    {
        var others = _heard.Values.Where(heard => now - heard.At <= Fresh).Select(heard => heard.Report)
            .Where(other => other.Standing.Self.Id != self.Self.Id && !together.Contains(other.Standing.Self.Id)).ToList();
        if (isMember)
            return LookForOtherCluster(self, together, others, now);
        if (self.Configuration.Epoch > 0)
            return LookForCluster(self, others, now);
        return new RejoiningStep(new Whereabouts(self, IsMember: false, HasMajority: false, Follows: null));
    }

    /// <summary>Finds a node of an existing cluster that this empty disk belongs to. It needs no majority to forbid a bootstrap.</summary>
    internal Standing? FindExisting(Standing self, long now) => _heard.Values
        .Where(heard => now - heard.At <= ConflictExpiry)
        .GroupBy(heard => heard.Report.Standing.Self.Name, StringComparer.Ordinal)
        .Select(disks => disks.MaxBy(heard => heard.At).Report.Standing)
        .FirstOrDefault(other => other.Configuration.Epoch > 0 && EmptyDiskBelongsTo(self, other));

    /// <summary>Finds a node of a running cluster that this node should have joined instead of its own.</summary>
    /// <param name="self">This node's durable state.</param>
    /// <param name="now">In milliseconds.</param>
    /// <param name="together">The disks of the other members of this node's cluster.</param>
    internal Standing? FindConflict(Standing self, long now, params IReadOnlyCollection<ReplicaId> together) => _heard.Values
        .Where(heard => now - heard.At <= ConflictExpiry && heard.Report is { IsMember: true, HasMajority: true })
        .Select(heard => heard.Report.Standing)
        .FirstOrDefault(other => !IsSameCluster(self, other) && (ShouldHaveJoined(self, other) || WasLeftOut(other, self, together)));

    private static bool Differs(Whereabouts before, Whereabouts now) =>
        before.IsMember != now.IsMember || before.HasMajority != now.HasMajority || before.Follows != now.Follows;

    private static bool IsSameCluster(Standing self, Standing other) =>
        string.Equals(self.Cluster, other.Cluster, StringComparison.Ordinal);

    private bool ShouldHaveJoined(Standing self, Standing other) =>
        HasOutgrown(other.Configuration, self.Configuration) && EmptyDiskBelongsTo(self, other);

    /// <summary>Whether this cluster was bootstrapped without a seed, and with a node that is a replica of the seed's cluster.</summary>
    private bool WasLeftOut(Standing seed, Standing self, IReadOnlyCollection<ReplicaId> together)
    {
        if (self.Configuration.Epoch != 1 || !_heard[seed.Self.Id].IsSeed || HasName(self.Configuration, seed.Self.Name))
            return false;
        var present = self.Configuration.Members.Where(member => member.Id == self.Self.Id || together.Contains(member.Id));
        return present.Any(member => HasName(seed.Configuration, member.Name));
    }

    private static bool HasName(Configuration replicas, string name) =>
        replicas.Members.Any(member => string.Equals(member.Name, name, StringComparison.Ordinal));

    /// <summary>
    /// Whether the other cluster takes precedence: it has changed its replica set, and this one has not and is smaller or a single node. So
    /// at most one side reports a conflict, and a cluster restored at full size stays in service if the old one returns.
    /// </summary>
    private static bool HasOutgrown(Configuration other, Configuration own) =>
        own.Epoch == 1 && other.Epoch > 1 && (own.Members.Length == 1 || own.Members.Length < other.Members.Length);

    /// <summary>An empty disk belongs to another node's cluster if that node is a seed, or has a replica with this node's name.</summary>
    private bool EmptyDiskBelongsTo(Standing self, Standing other) =>
        _heard[other.Self.Id].IsSeed || HasName(other.Configuration, self.Self.Name);

    private bool BelongsTo(Standing self, Standing other)
    {
        if (self.Configuration.Epoch == 0)
            return EmptyDiskBelongsTo(self, other);

        // A majority of an older replica set may be a minority of the current one.
        return IsSameCluster(self, other) && other.Configuration.Epoch >= self.Configuration.Epoch;
    }

    /// <summary>A member of the Akka cluster that must continue. A node yields and joins by the same order, or it could go back.</summary>
    private static Whereabouts? BestMember(IEnumerable<Whereabouts> others) => others.Where(other => other.IsMember)
        .MinBy(other => (!other.HasMajority, other.LowestDisk, other.Standing.Self.Id));

    private static string Names(IEnumerable<Member> members) =>
        string.Join(", ", members.Select(member => member.Name).Order(StringComparer.Ordinal));

    /// <summary>The step of a member. It restarts if it is in the wrong one of two Akka clusters, which never merge.</summary>
    private RejoiningStep LookForOtherCluster(Standing self, IReadOnlyCollection<ReplicaId> together, List<Whereabouts> others, long now)
    {
        var hasMajority = IsMajority(self.Configuration, together.Append(self.Self.Id));
        ReplicaId? lowest = self.Configuration.Epoch > 0 ? together.Append(self.Self.Id).Min() : null;
        var step = new RejoiningStep(new Whereabouts(self, IsMember: true, hasMajority, Follows: null) { LowestDisk = lowest });
        var rival = BestMember(others.Where(other => BelongsTo(self, other.Standing)));
        if (!hasMajority && rival is not null && (rival.HasMajority || rival.LowestDisk < lowest))
        {
            if (!rival.HasMajority)
                BranchProbe.Reached(RareBranch.MinoritiesMet);
            var reason = $"{rival.Standing.Self.Name} is in another Akka cluster, and this node's has no majority of the replicas";
            return RestartAfter(Settle, reason, step, now);
        }

        if (FindSeparateSeed(self, together, others) is { } seed)
        {
            // If both nodes restarted, they would miss each other again. The one with the lower disk ID waits for the other to join it.
            var delay = seed.Id.CompareTo(self.Self.Id) < 0 ? Settle : WaitForSeed;
            var reason = $"its seed {seed.Name} has formed a cluster too. Give every node the same seeds in the same order";
            return RestartAfter(delay, reason, step, now);
        }

        _apartSince = null;
        return step;
    }

    /// <summary>Finds an empty seed with its own Akka cluster. That happens if each node lists itself as the first seed.</summary>
    private Member? FindSeparateSeed(Standing self, IReadOnlyCollection<ReplicaId> together, List<Whereabouts> others)
    {
        var isEmptyAndAlone = self.Cluster is null && together.All(disk => disk == self.Self.Id);
        if (!isEmptyAndAlone)
            return null;
        var seeds = others.Where(other => other is { IsMember: true, Standing.Cluster: null } && _heard[other.Standing.Self.Id].IsSeed);
        return seeds.MinBy(other => other.Standing.Self.Id)?.Standing.Self;
    }

    /// <summary>Waits before the restart, because a node that has just joined may not know the other members yet.</summary>
    private RejoiningStep RestartAfter(long delay, string reason, RejoiningStep step, long now)
    {
        _apartSince ??= now;
        if (now - _apartSince < delay)
            return step;
        return step with { StartAgain = reason };
    }

    /// <summary>The step of a node that is in no Akka cluster. It joins one, or agrees with the others on the node that forms it.</summary>
    private RejoiningStep LookForCluster(Standing self, List<Whereabouts> others, long now)
    {
        others.RemoveAll(other => !IsSameCluster(self, other.Standing));
        var standings = others.Select(other => other.Standing).Append(self).ToList();
        var configuration = standings.MaxBy(standing => standing.Configuration.Epoch)!.Configuration;
        var present = configuration.Members.Where(member => standings.Exists(standing => standing.Self.Id == member.Id)).ToList();
        var report = new Whereabouts(self, IsMember: false, IsMajority(configuration, present.Select(member => member.Id)), Follows: null);

        // Each node supports the replica with the lowest ID that reaches a majority, so at most one has a majority of supporters at a time.
        var eligible = others.Append(report).Where(each => each.HasMajority && configuration.IndexOf(each.Standing.Self.Id) >= 0);
        var candidate = eligible.MinBy(each => configuration.IndexOf(each.Standing.Self.Id))?.Standing.Self;
        var step = new RejoiningStep(report with { Follows = candidate?.Id });
        var supporters = others.Where(other => other.Follows == self.Self.Id).Select(other => other.Standing.Self.Id).Append(self.Self.Id);
        var isSupported = candidate?.Id == self.Self.Id && IsMajority(configuration, supporters);
        if (isSupported)
            _supportedSince ??= now;
        else
            _supportedSince = null;

        if (BestMember(others) is { } running)
            return step with { Join = running.Standing.Self.Id };

        // A replica that does not support this node may be about to win its supporters over, and a silent peer may be a member.
        var isUnanimous = !HasSilentPeers && configuration.Members.All(member => supporters.Contains(member.Id));
        if (isSupported && (isUnanimous || now - _supportedSince >= Settle))
            return step with { Begin = true };
        if (isSupported && configuration.Members.Length == 1)
            BranchProbe.Reached(RareBranch.OnlyReplicaAwaitedPeers);
        if (candidate is not null)
            return step with { Waits = $"the other nodes to agree that {candidate.Value.Name} re-forms the cluster" };

        var presentNames = present.Count == 0 ? "none" : Names(present);
        return step with { Waits = $"a majority of its replicas {Names(configuration.Members)} (present: {presentNames})" };
    }
}
