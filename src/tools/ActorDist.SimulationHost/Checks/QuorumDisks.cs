using ActorDist.Cluster.Quorum.Storing;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Core.Quorum.Storing;
using ActorDist.NodeVerification.Workloads;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Computes an object's primaries from the plan's replicas, and reads their disks.</summary>
internal sealed class QuorumDisks(List<SimulatedNode> replicas) : IQuorumDisks
{
    public const int Copies = 3;

    /// <summary>Only the names decide the placement, so the disk IDs can be indexes.</summary>
    private readonly ReplicaRing _ring = new(replicas.Select((node, index) => new Member(new ReplicaId(1, (ulong)index), node.Name)));

    public bool PrimariesAgree(string key) =>
        Primaries(key, Copies).Select(node => Read(node, key)).Distinct(StringComparer.Ordinal).ToList() is [not null];

    public Func<string[]> WatchPrimaries(string key, int n)
    {
        var before = Primaries(key, n).ToDictionary(node => node, node => (node.Starts, node.Machine.IsRunning));
        return () => [.. before.Keys.Where(MayHold).Select(node => node.Name)];

        // A disk that cannot be read counts as a copy, unless its node was down all the time.
        bool MayHold(SimulatedNode node) => Read(node, key) is { } copy ? copy.Length > 0 : before[node] != (node.Starts, false);
    }

    /// <summary>Reads a disk's live objects. The result describes one that its first primary lacks by then, or returns null.</summary>
    public Func<string?> WatchObjects(SimulatedNode node)
    {
        List<(string Key, VersionedObject Object)> objects = [];
        node.Storage!.OpenColumnFamily("quorum").Scan([], (key, record) =>
        {
            objects.Add((QuorumKeys.Decode(key).Text, QuorumRecordEncoding.Decode(record.ToArray()).Object));
            return true;
        });
        return () => objects.Where(each => !each.Object.IsDeleted && !IsKept(each.Key, each.Object))
            .Select(each => $"the disk of {node.Name} had a version of {each.Key} that its first primary lacks").FirstOrDefault();

        // A disk does not record an object's n, so only one copy is certain. The markers of DiskAudit cover the others.
        bool IsKept(string key, VersionedObject version) =>
            Find(Primaries(key, 1).Single(), key)?.Compare(version) is Causality.Equal or Causality.After;
    }

    private static VersionedObject? Find(SimulatedNode node, string key) =>
        node.Storage?.OpenColumnFamily("quorum").Get(QuorumKeys.Encode(hintFor: null, new QuorumKey(key))) is { } record
            ? QuorumRecordEncoding.Decode(record).Object
            : null;

    /// <summary>The encoded object. Empty if the disk has none, and null if the node is not serving.</summary>
    private static string? Read(SimulatedNode node, string key) =>
        node.Storage is null ? null : Find(node, key) is { } found ? Convert.ToBase64String(VersionedObjectEncoding.Encode(found)) : "";

    private IEnumerable<SimulatedNode> Primaries(string key, int n) =>
        _ring.PreferenceList(new QuorumKey(key)).Take(n).Select(member => replicas[(int)member.Id.Low]);
}
