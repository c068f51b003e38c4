using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Disks;

/// <summary>The durable content of the sectors that were written since a file's last sync.</summary>
internal sealed class UnsyncedFile(long syncedLength)
{
    private const int SectorSize = 512;

    private readonly Dictionary<long, ReadOnlyMemory<byte>> _sectors = [];

    public void BeforeWrite(string path, long offset, int length)
    {
        var start = offset - (offset % SectorSize);
        var old = new byte[(offset + length - start + SectorSize - 1) / SectorSize * SectorSize];
        if (start < syncedLength)
        {
            using var file = File.OpenHandle(path);
            RandomAccess.Read(file, old, start);
        }

        for (var i = 0; i < old.Length; i += SectorSize)
            _sectors.TryAdd(start + i, old.AsMemory(i, SectorSize));
    }

    /// <summary>Reverts all of these sectors, or a random half of them. Returns how many.</summary>
    public int Lose(string path, SplitMix random)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.Write);
        var (length, isTorn) = (RandomAccess.GetLength(file), random.OneIn(2));
        var lost = _sectors.Where(_ => !isTorn || random.OneIn(2)).ToList();
        foreach (var (offset, content) in lost)
            RandomAccess.Write(file, content.Span, offset);
        RandomAccess.SetLength(file, isTorn ? length : Math.Min(length, syncedLength));
        return lost.Count;
    }
}
