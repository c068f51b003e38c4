using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using Xunit;

namespace ActorDist.Cluster.Tests.Events;

public sealed class GatheredEventsSpec
{
    private static readonly EventSettings Settings = EventSettings.Usual with { Gathered = 100, MaxReaders = 2 };
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(20);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_a_slow_reader_loses_the_oldest_events_and_is_told_how_many()
    {
        var gathered = new GatheredEvents(Settings);
        using var quick = gathered.TryOpen(new EventPosition())!;
        using var slow = gathered.TryOpen(new EventPosition())!;
        gathered.Append(Events(1, 10));
        Assert.Equal(10, (await slow.ReadAsync(Long, Cancel)).Events.Count);
        var (seen, lost) = (0, 0L);
        for (var i = 1; i <= 1000; i += 10)
        {
            if (i > 1)
                gathered.Append(Events(i, 10));
            var read = await quick.ReadAsync(Long, Cancel);
            (seen, lost) = (seen + read.Events.Count, lost + read.Lost);
        }

        Assert.Equal((1000, 0), (seen, lost));
        var late = await slow.ReadAsync(Long, Cancel);
        Assert.Equal(901, late.Events[0].Id.Sequence);
        Assert.Equal(890, late.Lost);
    }

    [Fact]
    public async Task A_read_waits_for_events_until_its_timeout()
    {
        var gathered = new GatheredEvents(Settings);
        using var reader = gathered.TryOpen(new EventPosition())!;
        var waiting = reader.ReadAsync(Long, Cancel);
        Assert.False(waiting.IsCompleted);
        gathered.Append(Events(1, 1));
        Assert.Single((await waiting).Events);
        Assert.Empty((await reader.ReadAsync(Short, Cancel)).Events);
    }

    [Fact]
    public async Task A_reader_resumes_from_its_position_on_another_node()
    {
        var (here, there) = (new GatheredEvents(Settings), new GatheredEvents(Settings));
        here.Append(Events(1, 5));
        using var reader = here.TryOpen(new EventPosition())!;
        await reader.ReadAsync(Long, Cancel);

        there.Append(Events(1, 8));
        using var again = there.TryOpen(EventPosition.Parse(reader.Position.ToString()))!;
        var read = await again.ReadAsync(Long, Cancel);
        Assert.Equal([6L, 7L, 8L], read.Events.Select(e => e.Id.Sequence));
        Assert.Equal(0, read.Lost);
    }

    [Fact]
    public async Task A_read_reports_the_gaps_between_events()
    {
        var gathered = new GatheredEvents(Settings);
        using var reader = gathered.TryOpen(EventPosition.Parse("n1.1.5,n2.1.7"))!;
        gathered.Append([.. Events(9, 1), .. Events(3, 1, "n2", start: 2), .. Events(4, 2, "n3")]);
        var read = await reader.ReadAsync(Long, Cancel);
        Assert.Equal(
            [
                // n1 dropped some events. n2 restarted, so its last events are unknown. n3 joined while the reader was away.
                new EventGap(new EventId("n1", 1, 5), new EventId("n1", 1, 9), 3),
                new EventGap(new EventId("n2", 1, 7), new EventId("n2", 2, 3), 2),
                new EventGap(default, new EventId("n3", 1, 4), 3),
            ],
            read.Gaps);
        Assert.Equal(8, read.Lost);
    }

    [Fact]
    public async Task A_reader_gets_one_final_gap_for_a_node_that_has_left()
    {
        var gathered = new GatheredEvents(Settings);
        gathered.Append(Events(1, 2, "n2"));
        using var resumed = gathered.TryOpen(EventPosition.Parse("n1.1.1,n2.1.1"))!;
        using var fresh = gathered.TryOpen(new EventPosition())!;
        Assert.Equal((1, 2), ((await resumed.ReadAsync(Long, Cancel)).Events.Count, (await fresh.ReadAsync(Long, Cancel)).Events.Count));

        // No node counts as gone until the membership is known.
        var waiting = resumed.ReadAsync(Long, Cancel);
        Assert.False(waiting.IsCompleted);
        gathered.KnowMembers(new HashSet<string>(StringComparer.Ordinal) { "n1", "n3" });
        Assert.Equal([new EventGap(new EventId("n2", 1, 2), default, 0)], (await waiting).Gaps);
        Assert.Empty((await resumed.ReadAsync(Short, Cancel)).Gaps);
        // A reader without a previous position is told only about nodes that leave later.
        Assert.Empty((await fresh.ReadAsync(Short, Cancel)).Gaps);

        // A late event of the departed node is still delivered.
        gathered.Append(Events(3, 1, "n2"));
        Assert.Equal([3L], (await resumed.ReadAsync(Long, Cancel)).Events.Select(e => e.Id.Sequence));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(-1)]
    public async Task Should_report_a_gap_and_follow_a_node_whose_incarnation_fell(int hoursAhead)
    {
        var (gathered, now) = (new GatheredEvents(Settings), DateTimeOffset.UtcNow);
        var lostDisk = Events(1, 2, start: now.AddHours(hoursAhead).ToUnixTimeMilliseconds());
        var newDisk = Array.ConvertAll(Events(1, 3, start: now.AddHours(-2).ToUnixTimeMilliseconds()), e => e with { Time = now });
        gathered.Append([.. lostDisk, newDisk[0]]);
        using var reader = gathered.TryOpen(EventPosition.Parse($"{lostDisk[1].Id}"))!;
        gathered.Append([newDisk[1]]);
        var read = await reader.ReadAsync(TimeSpan.Zero, Cancel);
        Assert.Equal([new EventGap(lostDisk[1].Id, newDisk[1].Id, 1)], read.Gaps);
        Assert.Equal([newDisk[1]], read.Events);

        gathered.Append([newDisk[2]]);
        using var resumed = gathered.TryOpen(EventPosition.Parse($"{reader.Position}"))!;
        Assert.Equal([newDisk[2]], (await resumed.ReadAsync(TimeSpan.Zero, Cancel)).Events);
    }

    [Fact]
    public async Task Should_skip_a_late_event_of_an_earlier_incarnation()
    {
        var gathered = new GatheredEvents(Settings);
        using var reader = gathered.TryOpen(EventPosition.Parse("n1.2.1"))!;
        gathered.Append([.. Events(7, 1), .. Events(2, 1, start: 2)]);
        Assert.Equal(Events(2, 1, start: 2), (await reader.ReadAsync(TimeSpan.Zero, Cancel)).Events);
    }

    [Fact]
    public void Should_have_no_more_readers_than_allowed()
    {
        var gathered = new GatheredEvents(Settings);
        var first = gathered.TryOpen(new EventPosition())!;
        Assert.NotNull(gathered.TryOpen(new EventPosition()));
        Assert.Null(gathered.TryOpen(new EventPosition()));
        first.Dispose();
        first.Dispose();
        Assert.Equal(1, gathered.Readers);
        Assert.NotNull(gathered.TryOpen(new EventPosition()));
    }

    private static NodeEvent[] Events(int first, int count, string node = "n1", long start = 1) =>
    [
        .. Enumerable.Range(first, count).Select(i => new NodeEvent(
            new EventId(node, start, i), EventKind.MemberUp, DateTimeOffset.UnixEpoch, default, "n1", null, null, null, default)),
    ];
}
