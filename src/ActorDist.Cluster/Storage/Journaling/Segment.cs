namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>The in-memory copy of a journal file's current contents, with an index of the latest write per key.</summary>
internal sealed class Segment
{
    /// <summary>The segment size in bytes. It must exceed the largest record. Only the simulator changes it.</summary>
    internal static int Size { get; set; } = 4 * 1024 * 1024;

    private readonly byte[] _bytes = GC.AllocateUninitializedArray<byte>(Size);
    private readonly Dictionary<IColumnFamily, LatestWrites> _families = [];
    private readonly List<(IColumnFamily Family, int Place)> _appended = [];
    private int _end = JournalFormat.BlockSize;

    /// <summary>The number of active scans. The buffer must not be reused while there are any.</summary>
    public int Scans { get; set; }

    public bool IsEmpty => !Writes.Any();

    /// <summary>The latest write of each key.</summary>
    public IEnumerable<StorageWrite> Writes => _families.Values.SelectMany(family => family.All);

    /// <summary>Counts the writes whose keys are not in the segment yet.</summary>
    public int CountNew(List<StorageWrite> writes) => writes.Count(write => Of(write.Family)?.Find(write.Key.Span) is null);

    public bool HasRoom(int size) => _end + size <= Size;

    /// <summary>Writes a commit to the file and returns when it is on disk. Readers see it after <see cref="Show"/>.</summary>
    /// <exception cref="IOException">It may or may not be on disk.</exception>
    public void Append(List<StorageWrite> writes, JournalFile file, ulong before, ulong sequence)
    {
        var position = _end + JournalFormat.RecordHead;
        foreach (var write in writes)
        {
            _appended.Add((write.Family, JournalFormat.Write(_bytes, position, write)));
            position += JournalFormat.SizeOf(write);
        }

        var end = JournalFormat.Blocks(position);
        JournalFormat.Seal(_bytes.AsSpan(_end..position), file.Salt, before, sequence);
        _bytes.AsSpan(position..end).Clear();
        file.WriteSynced(_bytes.AsSpan(_end..end), _end);
        _end = end;
    }

    /// <summary>Makes the appended writes visible to readers.</summary>
    public void Show()
    {
        foreach (var (family, place) in _appended)
        {
            if (!_families.TryGetValue(family, out var latest))
                _families[family] = latest = new LatestWrites(_bytes, family);
            latest.Add(place);
        }

        _appended.Clear();
    }

    /// <summary>Returns the segment's writes to a column family, or null.</summary>
    public LatestWrites? Of(IColumnFamily family) => _families.GetValueOrDefault(family);

    /// <summary>Clears and returns this segment, or returns a new one if a scan is still reading it.</summary>
    public Segment Emptied()
    {
        if (Scans > 0)
            return new Segment();
        foreach (var family in _families.Values)
            family.Clear();
        _end = JournalFormat.BlockSize;
        return this;
    }
}
