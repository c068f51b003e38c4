using System.Buffers.Binary;
using ActorDist.Harness.Nemeses.Disks;
using Xunit;

namespace ActorDist.Lab.Tests.Nemeses;

public sealed class StorageLogSpec : IDisposable
{
    private const int HeaderSize = 7;
    private const int BlockSize = 32 * 1024;
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData(100)]
    [InlineData(BlockSize - HeaderSize - 20)]
    [InlineData(BlockSize - HeaderSize - 3)]
    [InlineData(BlockSize - HeaderSize)]
    public void Tearing_appends_a_partial_record_and_changes_no_complete_one(int payload)
    {
        var whole = Write(payload);
        var torn = new StorageLog(_file).Tear();

        var log = File.ReadAllBytes(_file);
        Assert.Equal(whole, log[..whole.Length]);
        var record = log[^torn..];
        Assert.True(torn > 0);
        Assert.All(log[whole.Length..^torn], padding => Assert.Equal(0, padding));
        if (torn >= HeaderSize)
            Assert.True(BinaryPrimitives.ReadUInt16LittleEndian(record.AsSpan(4)) + HeaderSize > torn, "it is incomplete");
    }

    [Fact]
    public void A_log_that_is_already_torn_is_not_changed()
    {
        var whole = Write(100);
        File.WriteAllBytes(_file, whole[..^10]);

        Assert.Equal(0, new StorageLog(_file).Tear());
        Assert.Equal(whole[..^10], File.ReadAllBytes(_file));
    }

    [Fact]
    public void Should_change_one_byte_of_the_first_record()
    {
        var whole = Write(100);
        new StorageLog(_file).Damage();

        var log = File.ReadAllBytes(_file);
        Assert.Equal(HeaderSize, Assert.Single(Enumerable.Range(0, whole.Length), place => log[place] != whole[place]));
        Assert.Equal(whole.Length, log.Length);
    }

    private byte[] Write(int payload)
    {
        var record = new byte[HeaderSize + payload];
        Array.Fill(record, (byte)7);
        BinaryPrimitives.WriteUInt16LittleEndian(record.AsSpan(4), (ushort)payload);
        record[6] = 1;
        File.WriteAllBytes(_file, record);
        return record;
    }
}
