using System.Globalization;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.RollbackCheck;

/// <summary>The <c>disks</c> file in the data directory. Every node stores the last known write position of all disks in it.</summary>
/// <remarks>Each line has a disk's ID, incarnation, random start ID and synced position.</remarks>
internal sealed class DiskMemoryFile(string directory)
{
    private readonly LinesFile _file = new(Path.Combine(directory, "disks"), "actordist disks 1");

    /// <summary>Reads the file.</summary>
    public DiskMemory Load()
    {
        var memory = new DiskMemory();
        foreach (var line in _file.Load())
        {
            if (line.Split(' ') is [var disk, var incarnation, var start, var synced] && DiskId.TryParse(disk, out var id))
                memory.Recall(ReplicaId.From(id.Value), new DiskMark((long)Number(incarnation), Number(start), Number(synced)));
        }

        return memory;
    }

    /// <summary>Replaces the file as a whole.</summary>
    public void Save(DiskMemory memory) => _file.Save(memory.Disks.Select(disk => string.Create(
        CultureInfo.InvariantCulture, $"{disk.Key} {disk.Value.Incarnation} {disk.Value.Start} {disk.Value.Synced}")));

    private static ulong Number(string text) => ulong.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture);
}
