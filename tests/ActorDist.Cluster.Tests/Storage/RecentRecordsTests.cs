using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Storage;

public sealed class RecentRecordsTests
{
    [Fact]
    public void The_cache_returns_the_latest_record_and_stays_within_its_capacity()
    {
        const long Capacity = 4000;
        var (random, recent, disk) = (new Random(1), new RecentRecords<RegisterKey>(Capacity), new Dictionary<RegisterKey, byte[]?>());
        var hits = 0;
        for (var i = 0; i < 20_000; i++)
        {
            var key = Key(random.Next(60));
            if (recent.TryGet(key, out var known))
            {
                hits++;
                Assert.Same(disk[key], known);
            }

            disk[key] = random.Next(4) == 0 ? null : new byte[random.Next(300)];
            recent.Keep(key, disk[key]);
            Assert.InRange(recent.Bytes, 0, Capacity);
        }

        Assert.InRange(hits, 2000, 15_000);
        recent.Clear();
        Assert.False(recent.TryGet(Key(0), out _));
        Assert.Equal(0, recent.Bytes);
    }

    [Fact]
    public void A_recently_used_record_outlives_unused_ones()
    {
        var recent = new RecentRecords<RegisterKey>(2000);
        recent.Keep(Key(0), new byte[10]);
        for (var i = 1; i < 100; i++)
        {
            Assert.True(recent.TryGet(Key(0), out _), $"forgotten after {i}");
            recent.Keep(Key(i), new byte[10]);
        }

        Assert.False(recent.TryGet(Key(1), out _));
    }

    private static RegisterKey Key(int number) => new("register", $"{number}");
}
