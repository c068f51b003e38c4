namespace ActorDist.Core.Consensus.OldCopies;

/// <summary>
/// The positions that the other disks have announced. A run's mark is kept until a later run proves that it continues from that mark. So
/// an old copy cannot erase the evidence against it by restarting or by writing.
/// </summary>
internal sealed class DiskEvidence
{
    /// <summary>Each wipe creates a new disk. Beyond this number, the disk that has been idle longest is forgotten.</summary>
    public const int MaxDisks = 256;

    public const int MaxMarksPerDisk = 16;

    private readonly Dictionary<ReplicaId, Entry> _disks = [];

    /// <summary>Rises with every change that should be saved.</summary>
    public long Version { get; private set; }

    /// <summary>All marks, starting with the disk that has been idle longest.</summary>
    public IEnumerable<KnownMark> Marks =>
        from disk in _disks
        orderby disk.Value.ChangedAt
        from mark in disk.Value.Marks
        select new KnownMark(disk.Key, disk.Value.Generation, mark);

    /// <summary>The disks of which two copies have voted, each without the other's writes.</summary>
    public IEnumerable<ReplicaId> Forked => _disks.Where(disk => disk.Value.IsForked).Select(disk => disk.Key);

    /// <summary>A disk's marks, oldest run first. If there are several, its node has not yet shown that it has them all.</summary>
    public IReadOnlyList<DiskMark> MarksOf(ReplicaId disk) => _disks.GetValueOrDefault(disk)?.Marks ?? [];

    /// <summary>Records a mark, from the disk's own node or from any other.</summary>
    public void Add(KnownMark known)
    {
        if (EntryOf(known.Disk, known.Generation) is { } entry)
            Update(entry, [.. entry.Marks, known.Mark]);
    }

    /// <summary>Records a node's own report, and drops the marks that its history contains.</summary>
    public void Add(ReplicaId disk, DiskReport report)
    {
        if (report.WasAdmitted && EntryOf(disk, report.History.Generation) is { } entry)
        {
            var isFromEarlierRun = report.Mark.Incarnation < entry.History?.Current.Incarnation;
            if (!isFromEarlierRun)
                entry.History = report.History;
            Update(entry, [.. entry.Marks, report.Mark]);
        }

        if (report.IsOldCopy)
            NoteFork(disk);
    }

    /// <summary>Notes that a disk's marks contradict each other. A copy that was refused before it voted has left no second mark.</summary>
    public void NoteFork(ReplicaId disk)
    {
        if (_disks.GetValueOrDefault(disk) is not { Marks.Count: > 1, IsForked: false } entry)
            return;
        entry.IsForked = true;
        Version++;
    }

    /// <summary>Returns null if the operator has accepted the loss of that generation.</summary>
    private Entry? EntryOf(ReplicaId disk, long generation)
    {
        var known = _disks.GetValueOrDefault(disk);
        if (known?.Generation > generation)
            return null;
        if (known?.Generation == generation)
            return known;

        if (known is null && _disks.Count == MaxDisks)
            _disks.Remove(_disks.MinBy(each => each.Value.ChangedAt).Key);
        _disks[disk] = new Entry(generation);
        return _disks[disk];
    }

    private void Update(Entry entry, List<DiskMark> candidates)
    {
        var marks = candidates
            .OrderBy(mark => mark.Incarnation).ThenBy(mark => mark.Start).ThenByDescending(mark => mark.Synced)
            .DistinctBy(mark => (mark.Incarnation, mark.Start))
            .Where(mark => !entry.IsContinued(mark))
            .ToList();

        // The oldest marks expose a copy that has restarted many times, and the newest expose a recent copy.
        if (marks.Count > MaxMarksPerDisk)
            marks.RemoveAt(MaxMarksPerDisk / 2);

        var isForked = marks.Count > 1 && (entry.IsForked || marks.Exists(entry.IsBeforeReportedRun));
        if (isForked == entry.IsForked && marks.SequenceEqual(entry.Marks))
            return;
        entry.Marks = marks;
        entry.IsForked = isForked;
        entry.ChangedAt = ++Version;
    }

    private sealed class Entry(long generation)
    {
        public long Generation => generation;

        public List<DiskMark> Marks { get; set; } = [];

        /// <summary>The history of the latest run that has voted. It is not saved, because the node sends it again.</summary>
        public DiskHistory? History { get; set; }

        public bool IsForked { get; set; }

        public long ChangedAt { get; set; }

        /// <summary>A mark with a higher start count proves no fork, because that run may have begun after the report.</summary>
        public bool IsBeforeReportedRun(DiskMark mark) =>
            History is { Current: var current } && mark.Incarnation <= current.Incarnation && !mark.IsOfSameRun(current);

        public bool IsContinued(DiskMark mark) => IsBeforeReportedRun(mark) && History!.Lacks(mark, History.Current.Synced) is null;
    }
}
