using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Disks;

/// <summary>The durable content of the sectors that were written since a file's last sync.</summary>
internal sealed class UnsyncedFile(long syncedLength)
{
    private const int SectorSize = 512;

    /// <summary>The durable version, then the version that each running sync will make durable.</summary>
    private readonly List<FileVersion> _versions = [new(syncedLength, [])];

    public bool IsDurable => _versions[0].Sectors.Count == 0;

    /// <summary>Returns the action that completes the sync. A sync does not cover the writes that are made while it runs.</summary>
    public Action BeginSync(long length)
    {
        var version = new FileVersion(length, []);
        _versions.Add(version);
        return () => _versions.RemoveRange(0, Math.Max(0, _versions.IndexOf(version)));
    }

    public void BeforeWrite(string path, long offset, int length)
    {
        var start = offset - (offset % SectorSize);
        var old = new byte[(offset + length - start + SectorSize - 1) / SectorSize * SectorSize];
        if (_versions.Exists(version => start < version.Length))
        {
            using var file = File.OpenHandle(path);
            RandomAccess.Read(file, old, start);
        }

        foreach (var version in _versions)
        {
            for (var i = 0; i < old.Length; i += SectorSize)
                version.Sectors.TryAdd(start + i, old.AsMemory(i, SectorSize));
        }
    }

    /// <summary>Reverts all of these sectors, or a random half of them. Returns how many.</summary>
    public int Lose(string path, SplitMix random)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write);
        var (length, isTorn) = (RandomAccess.GetLength(file), random.OneIn(2));
        var lost = _versions[0].Sectors.Where(_ => !isTorn || random.OneIn(2)).ToList();
        foreach (var (offset, content) in lost)
            RandomAccess.Write(file, content.Span, offset);
        RandomAccess.SetLength(file, isTorn ? length : Math.Min(length, _versions[0].Length));
        return lost.Count;
    }

    /// <summary>The file at one moment: its length, and the content of the sectors that were overwritten since.</summary>
    private sealed record FileVersion(long Length, Dictionary<long, ReadOnlyMemory<byte>> Sectors);
}
