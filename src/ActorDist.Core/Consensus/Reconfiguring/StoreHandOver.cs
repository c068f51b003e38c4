using System.Collections.Immutable;
using System.Globalization;

namespace ActorDist.Core.Consensus.Reconfiguring;

/// <summary>
/// Decides when the stores other than the registers are ready for the old replicas to leave. First, every reachable node adopts the joint
/// configuration, so that no write goes only to old replicas. Then each node hands over its data. If another node appears, all repeat the
/// handover. Unreachable replicas that are in the new set or are still members are awaited until a timeout. Data that only they hold
/// arrives when they return.
/// </summary>
/// <param name="joint">The joint configuration.</param>
/// <param name="patience">The timeout for unreachable replicas, in milliseconds.</param>
internal sealed class StoreHandOver(Configuration joint, long patience)
{
    private readonly Dictionary<ReplicaId, StoreReport> _reports = [];
    private readonly HashSet<ReplicaId> _participants = [];
    private long _round;
    private long? _deadline;

    /// <summary>The joint configuration.</summary>
    public Configuration Joint => joint;

    /// <summary>Records a node's handover progress.</summary>
    public void Hear(ReplicaId node, StoreReport report) => _reports[node] = report;

    /// <summary>Decides the next step.</summary>
    /// <param name="now">Milliseconds of a monotonic clock.</param>
    /// <param name="reachable">The IDs and names of all reachable nodes, including those that are not replicas.</param>
    /// <param name="silent">The IDs of unreachable nodes that are still members.</param>
    public HandOverStep Look(long now, IReadOnlyDictionary<ReplicaId, string> reachable, IReadOnlyCollection<ReplicaId> silent)
    {
        ArgumentNullException.ThrowIfNull(reachable);
        ArgumentNullException.ThrowIfNull(silent);
        _deadline ??= now + patience;
        var unreachable = joint.New.Where(member => !reachable.ContainsKey(member.Id)).ToArray();
        var awaited = unreachable.Union(joint.Old.Where(member => silent.Contains(member.Id))).ToArray();
        var behind = reachable.Keys.Where(node => !HasAdoptedJoint(node)).ToImmutableArray();
        var passedOver = joint.New.UnionBy(joint.Old, member => member.Name, StringComparer.Ordinal)
            .Where(member => !reachable.ContainsKey(member.Id)).Select(member => member.Name).Order(StringComparer.Ordinal);
        var step = new HandOverStep { Round = _round, Behind = behind, PassedOver = [.. passedOver] };
        if (!behind.IsEmpty)
            return step with { WaitsFor = $"{Names(behind.Select(node => reachable[node]))} to adopt the new replica set" };
        if (awaited.Length > 0 && now < _deadline)
        {
            var seconds = (_deadline.Value - now + 999) / 1000;
            return step with
            {
                WaitsFor = string.Create(
                    CultureInfo.InvariantCulture, $"{Names(awaited.Select(member => member.Name))}, which cannot be reached. The change "
                        + $"continues without it in {seconds} s"),
            };
        }

        // A node that appears late may have data for nodes that have finished, or lack theirs, so all of them start again.
        var participantsBefore = _participants.Count;
        _participants.UnionWith(reachable.Keys);
        if (_participants.Count > participantsBefore)
            _round++;

        var unfinished = reachable.Where(node => !HasFinishedRound(node.Key))
            .Select(node => DescribeProgress(node.Key, node.Value))
            .Order(StringComparer.Ordinal)
            .ToArray();
        if (unfinished.Length == 0)
            return step with { Round = _round, IsDone = true };
        return step with { Round = _round, WaitsFor = string.Join("; ", unfinished) };
    }

    private bool HasAdoptedJoint(ReplicaId node) => _reports.TryGetValue(node, out var report) && report.FollowedEpoch >= joint.Epoch;

    private bool HasFinishedRound(ReplicaId node) => _reports[node].Round >= _round && _reports[node].Owed is null;

    private string DescribeProgress(ReplicaId node, string name) => _reports[node].Owed is { } owed ? $"{name}: {owed}" : name;

    private static string Names(IEnumerable<string> names) => string.Join(", ", names.Order(StringComparer.Ordinal));
}

/// <summary>A node's handover progress during a replica set change.</summary>
/// <param name="FollowedEpoch">All of the node's stores use this epoch or a later one.</param>
/// <param name="Round">The last handover round started in that epoch, or 0.</param>
/// <param name="Owed">A description of the outstanding transfers, or null.</param>
internal sealed record StoreReport(long FollowedEpoch, long Round, string? Owed);

/// <summary>The coordinator's next step in the store handover.</summary>
internal sealed record HandOverStep
{
    /// <summary>The handover round that every node must start, or 0 for none.</summary>
    public long Round { get; init; }

    /// <summary>Whether the handover is complete, so that the old replicas can be removed.</summary>
    public bool IsDone { get; init; }

    /// <summary>Nodes that have not adopted the joint configuration and must be sent it.</summary>
    public ImmutableArray<ReplicaId> Behind { get; init; } = [];

    /// <summary>The unreachable replicas of both sets, except disks that are replaced under the same name.</summary>
    public ImmutableArray<string> PassedOver { get; init; } = [];

    /// <summary>A human-readable reason why the handover is waiting, or null.</summary>
    public string? WaitsFor { get; init; }
}
