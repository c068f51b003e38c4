using System.Collections.Immutable;
using System.Globalization;

namespace ActorDist.Core.Consensus;

/// <summary>
/// Decides, at the node that drives a change of the replicas, when the old ones may go as far as the other stores on them are concerned.
/// First every node that can be reached goes by both sets, so that nothing more is written to old replicas alone; then each of them hands
/// over what it has. Nodes that appear meanwhile go through the same, and all others once more. Replicas that do not answer are waited for
/// if they are to stay or are members still, but only for a while: what they alone have comes when they are back.
/// </summary>
/// <param name="joint">The joint configuration.</param>
/// <param name="patience">Milliseconds that a replica which does not answer is waited for.</param>
public sealed class StoreHandOver(Configuration joint, long patience)
{
    private readonly Dictionary<ReplicaId, StoreReport> _reports = [];
    private readonly HashSet<ReplicaId> _followers = [];
    private long _round;
    private long? _waitsUntil;

    /// <summary>The joint configuration.</summary>
    public Configuration Joint => joint;

    /// <summary>A node tells how its stores stand.</summary>
    public void Hear(ReplicaId node, StoreReport report) => _reports[node] = report;

    /// <summary>What is to be done now.</summary>
    /// <param name="now">The time, in milliseconds of a clock that does not go backwards.</param>
    /// <param name="reachable">The nodes that can be reached, replicas or not, with their names.</param>
    /// <param name="silent">Disks of members that cannot be reached now; who has left is none.</param>
    public HandOverStep Look(long now, IReadOnlyDictionary<ReplicaId, string> reachable, IReadOnlyCollection<ReplicaId> silent)
    {
        ArgumentNullException.ThrowIfNull(reachable);
        ArgumentNullException.ThrowIfNull(silent);
        _waitsUntil ??= now + patience;
        var away = joint.New.Where(member => !reachable.ContainsKey(member.Id)).ToArray();
        var awaited = away.Union(joint.Old.Where(member => silent.Contains(member.Id))).ToArray();
        var behind = reachable.Keys.Where(node => !Follows(node)).ToImmutableArray();
        var passedOver = joint.New.UnionBy(joint.Old, member => member.Name, StringComparer.Ordinal)
            .Where(member => !reachable.ContainsKey(member.Id)).Select(member => member.Name).Order(StringComparer.Ordinal);
        var step = new HandOverStep { Round = _round, Behind = behind, PassedOver = [.. passedOver] };
        if (!behind.IsEmpty)
            return step with { WaitsFor = $"{Names(behind.Select(node => reachable[node]))} to adopt the new replica set" };
        if (awaited.Length > 0 && now < _waitsUntil)
        {
            var seconds = (_waitsUntil.Value - now + 999) / 1000;
            return step with
            {
                WaitsFor = string.Create(
                    CultureInfo.InvariantCulture, $"{Names(awaited.Select(member => member.Name))}, which cannot be reached. The change "
                        + $"continues without it in {seconds} s"),
            };
        }

        if (reachable.Keys.Count(_followers.Add) > 0)
            _round++;
        var owing = reachable.Where(node => _reports[node.Key].Round < _round || _reports[node.Key].Owed is not null)
            .Select(node => _reports[node.Key].Owed is { } owed ? $"{node.Value}: {owed}" : node.Value)
            .Order(StringComparer.Ordinal)
            .ToArray();
        return step with { Round = _round, IsDone = owing.Length == 0, WaitsFor = owing.Length == 0 ? null : string.Join("; ", owing) };
    }

    private bool Follows(ReplicaId node) => _reports.TryGetValue(node, out var report) && report.FollowedEpoch >= joint.Epoch;

    private static string Names(IEnumerable<string> names) => string.Join(", ", names.Order(StringComparer.Ordinal));
}

/// <summary>How a node's stores stand in a change of the replicas.</summary>
/// <param name="FollowedEpoch">All that the node does with them goes by the replicas of this epoch or of a later one.</param>
/// <param name="Round">The round of handing over that it has begun last under that epoch; 0 for none.</param>
/// <param name="Owed">What it still has to take or to give, for people; null for nothing.</param>
public sealed record StoreReport(long FollowedEpoch, long Round, string? Owed);

/// <summary>What the driver of a change does next about the other stores.</summary>
public sealed record HandOverStep
{
    /// <summary>Every node is to begin this round of handing over, if it has not yet; 0 for none.</summary>
    public long Round { get; init; }

    /// <summary>Whether the old replicas may go.</summary>
    public bool IsDone { get; init; }

    /// <summary>Nodes that do not go by the joint configuration yet: they are to be told of it.</summary>
    public ImmutableArray<ReplicaId> Behind { get; init; } = [];

    /// <summary>The unreachable replicas of both sets, except disks that are replaced under the same name.</summary>
    public ImmutableArray<string> PassedOver { get; init; } = [];

    /// <summary>What is waited for, for people; null when nothing is.</summary>
    public string? WaitsFor { get; init; }
}
