namespace ActorDist.Core.Consensus;

/// <summary>The last reported progress of every node's disk.</summary>
/// <remarks>Kept for compatibility. Nodes do not use it, because an old copy can overwrite the mark that would expose it.</remarks>
public sealed class DiskMemory
{
    /// <summary>Maximum number of disks tracked. The least recently updated is evicted. Each wipe creates a new disk ID.</summary>
    public const int Capacity = 256;

    private readonly Dictionary<ReplicaId, (DiskMark Mark, long Heard)> _disks = [];
    private long _heard;

    /// <summary>Incremented on every update.</summary>
    public long Version { get; private set; }

    /// <summary>All entries, least recently updated first.</summary>
    public IReadOnlyList<KeyValuePair<ReplicaId, DiskMark>> Disks =>
        [.. _disks.OrderBy(disk => disk.Value.Heard).Select(disk => KeyValuePair.Create(disk.Key, disk.Value.Mark))];

    /// <summary>A disk's last known progress, or null.</summary>
    public DiskMark? Find(ReplicaId disk) => _disks.TryGetValue(disk, out var known) ? known.Mark : null;

    /// <summary>Records an active node's report of its own disk, replacing any earlier entry.</summary>
    public void Hear(ReplicaId disk, DiskMark mark)
    {
        if (Find(disk) != mark)
            Put(disk, mark);
    }

    /// <summary>Records a second-hand report of a disk, if it is newer than the known one.</summary>
    public void Recall(ReplicaId disk, DiskMark mark)
    {
        if (Find(disk) is not { } known || (mark.Incarnation, mark.Synced).CompareTo((known.Incarnation, known.Synced)) > 0)
            Put(disk, mark);
    }

    private void Put(ReplicaId disk, DiskMark mark)
    {
        _disks[disk] = (mark, ++_heard);
        Version++;
        if (_disks.Count > Capacity)
            _disks.Remove(_disks.MinBy(each => each.Value.Heard).Key);
    }
}
