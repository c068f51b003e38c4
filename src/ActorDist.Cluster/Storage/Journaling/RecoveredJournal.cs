namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>The journal records left by an unclean shutdown.</summary>
internal sealed class RecoveredJournal
{
    private readonly List<JournalRecord> _records = [];

    /// <summary>Reads the journal files without modifying them.</summary>
    /// <exception cref="DataDirectoryException">A file has a damaged header or an unknown version.</exception>
    public RecoveredJournal(string directory)
    {
        foreach (var path in Journal.Paths(directory).Where(File.Exists))
            Read(path, File.ReadAllBytes(path));
        _records.Sort((one, other) => one.Sequence.CompareTo(other.Sequence));
    }

    /// <summary>The sequence number of the last valid record, even after a gap. 0 if there is none.</summary>
    public ulong Last => _records.Count > 0 ? _records[^1].Sequence : 0;

    /// <summary>Describes the first damaged record, or is null. Unless acknowledged writes are missing, it is only a torn write.</summary>
    public string? Broken { get; private set; }

    /// <summary>The commits that a database lacks, in order, up to the first gap.</summary>
    /// <param name="sequence">The database's sequence number.</param>
    public IEnumerable<JournalRecord> After(ulong sequence)
    {
        foreach (var record in _records)
        {
            if (record.Before == sequence)
            {
                sequence = record.Sequence;
                yield return record;
            }
        }
    }

    /// <summary>Returns the sequence number that the database would reach by replaying the journal.</summary>
    /// <param name="sequence">The database's sequence number.</param>
    public ulong Reach(ulong sequence) => After(sequence).LastOrDefault()?.Sequence ?? sequence;

    private void Read(string path, byte[] file)
    {
        var version = JournalFormat.VersionOf(file)
            ?? throw new DataDirectoryException($"The storage's journal {path} is damaged at byte 0, so nothing in it can be read: {DiskAdvice.StartEmpty}.");
        if (version != JournalFormat.Version)
            throw new DataDirectoryException(DiskAdvice.UnknownVersion(path, version, JournalFormat.Version));

        for (var at = JournalFormat.BlockSize; at + JournalFormat.RecordHead <= file.Length; at += JournalFormat.BlockSize)
        {
            if (JournalFormat.SaltOf(file.AsSpan(at)) != JournalFormat.SaltOf(file))
                continue;
            if (JournalFormat.RecordOf(file.AsMemory(at)) is { } record)
                _records.Add(record);
            else
                Broken ??= $"its journal {path} is damaged at byte {at}, where a record does not match its checksum";
        }
    }
}
