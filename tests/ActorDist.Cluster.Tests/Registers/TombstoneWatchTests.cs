using ActorDist.Cluster.Registers.Collection;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>Tombstone collection in virtual time, on a model disk with permanent registers and a stream of deleted jobs.</summary>
public sealed class TombstoneWatchTests
{
    private const long Age = 10_000;
    private const int Staying = 5000;

    private static readonly StoredKey End = Live("z");

    private readonly SortedSet<StoredKey> _disk = new(
        Enumerable.Range(0, Staying).Select(i => Live($"a{i}")), Comparer<StoredKey>.Create((left, right) => left.Key.CompareTo(right.Key)));

    private readonly Dictionary<RegisterKey, long> _deletedAt = [];
    private long _now;
    private int _looked;

    [Fact]
    public void Collection_keeps_up_with_a_thousand_deletions_per_second_and_respects_the_minimum_age()
    {
        Run(seconds: 60, perSecond: 1000);
        Assert.InRange(_disk.Count - Staying, 10_000, 25_000);
    }

    [Fact]
    public void Rare_deletions_are_collected_by_scanning_one_page_per_second()
    {
        Run(seconds: 120, perSecond: 1);
        Assert.InRange(_looked, 120, 121);
        Assert.InRange(_disk.Count - Staying, 10, 17);
    }

    [Fact]
    public void Tombstones_among_a_day_of_idempotency_records_are_collected_faster_than_a_thousand_per_second()
    {
        const int Expired = 10_000;
        _disk.Clear();
        for (var i = 0; i < 26 * Expired; i++)
            _disk.Add(i % 26 == 0 ? Deleted($"b{i:D7}") : Live($"b{i:D7}"));

        var watch = new TombstoneWatch(List, Age) { SeeksScattered = true };
        for (; _now < Age + (Expired / 2); _now += watch.Pause)
            _disk.ExceptWith(watch.Step(_now, Expired));

        Assert.Equal(25 * Expired, _disk.Count);
    }

    [Fact]
    public void Without_deletions_the_disk_is_scanned_only_once()
    {
        Run(seconds: 120, perSecond: 0);
        Assert.Equal(6, _looked);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(20)]
    public void A_tombstone_that_the_scan_has_passed_is_found_by_every_later_scan(int stepsBefore)
    {
        var watch = new TombstoneWatch(List, age: 0);
        for (var step = 0; step < stepsBefore; step++)
            watch.Step(_now, deletions: 0);
        var key = new RegisterKey("register/a");
        _disk.Add(new StoredKey(key, new Tombstone(key, 2, OpId.None), []));

        Assert.Equal([key, key, key], Enumerable.Range(0, 18).SelectMany(_ => watch.Step(_now, deletions: 1)).Select(ripe => ripe.Key));
    }

    private static StoredKey Live(string name) => new(new RegisterKey($"register/{name}"), null, []);

    private static StoredKey Deleted(string name) => Live(name) with { Tombstone = new Tombstone(Live(name).Key, 2, OpId.None) };

    private void Run(int seconds, int perSecond)
    {
        var watch = new TombstoneWatch(List, Age) { SeeksScattered = true };
        for (; _now < seconds * 1000L; _now += watch.Pause)
        {
            while (_deletedAt.Count < _now * perSecond / 1000)
            {
                var job = Deleted($"job{_deletedAt.Count:D7}");
                _deletedAt.Add(job.Key, _now);
                _disk.Add(job);
            }

            foreach (var ripe in watch.Step(_now, _deletedAt.Count))
            {
                Assert.InRange(_now - _deletedAt[ripe.Key], Age, long.MaxValue);
                _disk.Remove(ripe);
            }
        }
    }

    private (IReadOnlyList<StoredKey> Page, RegisterKey? Through) List(RegisterKey? after, int limit)
    {
        _looked++;
        List<StoredKey> page = [.. (after is { } key ? _disk.GetViewBetween(new StoredKey(key, null, []), End) : _disk).Where(stored => stored.Key != after).Take(limit)];
        return (page, page.Count < limit ? null : page[^1].Key);
    }
}
