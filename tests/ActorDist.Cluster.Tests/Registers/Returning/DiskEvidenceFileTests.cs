using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.OldCopies;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers.Returning;

public sealed class DiskEvidenceFileTests : IDisposable
{
    private static readonly ReplicaId First = new(High: 0, Low: 1);
    private static readonly ReplicaId Second = ReplicaId.From(UInt128.MaxValue);

    private static readonly KnownMark[] Marks =
    [
        new(First, Generation: 0, new DiskMark(Incarnation: 3, Start: ulong.MaxValue, Synced: 70)),
        new(Second, Generation: 9, new DiskMark(Incarnation: 3, Start: 1, Synced: 80)),
        new(Second, Generation: 9, new DiskMark(Incarnation: 4, Start: 2, Synced: 60)),
    ];

    private readonly TemporaryDirectory _directory = new();

    private DiskEvidenceFile Disks => new(_directory.Path);

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void The_recorded_positions_generations_and_forks_of_disks_survive_a_restart()
    {
        Save();
        Assert.Equal(Marks, Disks.Load().Marks);
        Assert.Equal([Second], Disks.Load().Forked);
    }

    [Fact]
    public void A_disk_position_from_an_older_release_is_read_as_the_first_generation()
    {
        Disks.Save(["00000000000000000000000000000001 3 18446744073709551615 70"]);
        Assert.Equal([Marks[0]], Disks.Load().Marks);
    }

    [Fact]
    public void A_damaged_file_is_treated_as_empty()
    {
        Save();
        var whole = File.ReadAllBytes(_directory["disks"]);
        for (var i = 0; i < whole.Length; i++)
        {
            var flipped = (byte[])whole.Clone();
            flipped[i] ^= 1;
            File.WriteAllBytes(_directory["disks"], flipped);
            Assert.Empty(Disks.Load().Marks);
            File.WriteAllBytes(_directory["disks"], whole[..i]);
            Assert.Empty(Disks.Load().Marks);
        }
    }

    private void Save()
    {
        var evidence = new DiskEvidence();
        foreach (var mark in Marks)
            evidence.Add(mark);
        evidence.NoteFork(Second);
        Disks.Save(DiskEvidenceFile.LinesOf(evidence));
    }
}
