using ActorDist.Cluster.Registers.RollbackCheck;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers.Returning;

public sealed class DiskMemoryFileTests : IDisposable
{
    private static readonly ReplicaId First = new(High: 0, Low: 1);
    private static readonly ReplicaId Second = ReplicaId.From(UInt128.MaxValue);
    private static readonly DiskMark Mark = new(Incarnation: 3, Start: ulong.MaxValue, Synced: 70);
    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void Should_remember_each_disk_across_restarts()
    {
        Save();
        var again = new DiskMemoryFile(_directory.Path).Load();
        Assert.Equal(Mark, again.Find(First));
        Assert.Equal(Mark with { Synced = 80 }, again.Find(Second));
    }

    [Fact]
    public void Should_remember_nothing_of_a_file_that_is_not_whole()
    {
        Save();
        var whole = File.ReadAllBytes(_directory["disks"]);
        for (var i = 0; i < whole.Length; i++)
        {
            var flipped = (byte[])whole.Clone();
            flipped[i] ^= 1;
            File.WriteAllBytes(_directory["disks"], flipped);
            Assert.Empty(new DiskMemoryFile(_directory.Path).Load().Disks);
            File.WriteAllBytes(_directory["disks"], whole[..i]);
            Assert.Empty(new DiskMemoryFile(_directory.Path).Load().Disks);
        }
    }

    private void Save()
    {
        var memory = new DiskMemory();
        memory.Hear(First, Mark);
        memory.Hear(Second, Mark with { Synced = 80 });
        new DiskMemoryFile(_directory.Path).Save(memory);
    }
}
