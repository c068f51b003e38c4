using System.Globalization;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.OldCopies;

namespace ActorDist.Cluster.Registers.OldCopies;

/// <summary>The <c>disks</c> file in the data directory, with the write positions that the other disks have announced.</summary>
/// <remarks>
/// A mark's line has a disk's ID, incarnation, random start ID and synced position. A <c>generation</c> line may precede a disk's marks,
/// and a <c>forked</c> line may follow.
/// </remarks>
internal sealed class DiskEvidenceFile(string directory)
{
    private readonly LinesFile _file = new(Path.Combine(directory, "disks"), "actordist disks 1");

    public static List<string> LinesOf(DiskEvidence evidence)
    {
        List<string> lines = [];
        foreach (var (disk, generation, mark) in evidence.Marks)
        {
            if (generation > 0)
                lines.Add(FormattableString.Invariant($"generation {disk} {generation}"));
            lines.Add(FormattableString.Invariant($"{disk} {mark.Incarnation} {mark.Start} {mark.Synced}"));
        }

        lines.AddRange(evidence.Forked.Select(disk => $"forked {disk}"));
        return lines;
    }

    public DiskEvidence Load()
    {
        var evidence = new DiskEvidence();
        Dictionary<ReplicaId, long> generations = [];
        foreach (var line in _file.Load())
        {
            switch (line.Split(' '))
            {
                case ["generation", var disk, var generation] when IdOf(disk) is { } id:
                    generations[id] = (long)Number(generation);
                    break;
                case ["forked", var disk] when IdOf(disk) is { } id:
                    evidence.NoteFork(id);
                    break;
                case [var disk, var incarnation, var start, var synced] when IdOf(disk) is { } id:
                    var mark = new DiskMark((long)Number(incarnation), Number(start), Number(synced));
                    evidence.Add(new KnownMark(id, generations.GetValueOrDefault(id), mark));
                    break;
            }
        }

        return evidence;
    }

    /// <summary>Durably replaces the file with the result of <see cref="LinesOf"/>.</summary>
    public void Save(List<string> lines) => _file.Save(lines);

    private static ReplicaId? IdOf(string text) => DiskId.TryParse(text, out var disk) ? ReplicaId.From(disk.Value) : null;

    private static ulong Number(string text) => ulong.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture);
}
