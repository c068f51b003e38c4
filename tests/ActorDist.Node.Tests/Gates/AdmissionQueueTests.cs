using ActorDist.Node.Gates;
using Xunit;

namespace ActorDist.Node.Tests.Gates;

/// <summary>The queue with its default limits, in front of a server that shares its capacity among all started operations.</summary>
public sealed class AdmissionQueueTests
{
    [Theory]
    [InlineData(200, 250, 0)]
    [InlineData(200, 40, 2000)]
    [InlineData(2000, 500, 0)]
    [InlineData(2000, 500, 900)]
    public void A_burst_that_fits_within_the_timeout_is_served_beside_other_traffic(int size, int capacity, int arrivesInMs)
    {
        var calls = Run(capacity, [.. Enumerable.Range(0, size).Select(i => new Call(1000 + i * arrivesInMs / size)), .. Steady(capacity / 10, 8)]);

        Assert.All(calls, call => Assert.NotNull(call.Latency));
    }

    [Fact]
    public void The_part_of_a_burst_that_does_not_fit_is_rejected()
    {
        var calls = Run(capacity: 100, [.. Enumerable.Range(0, 2000).Select(_ => new Call(0))]);

        Assert.InRange(calls.Count(call => call.Latency is not null), 500, 600);
    }

    [Theory]
    [InlineData(700, 1.5, false)]
    [InlineData(700, 3, false)]
    [InlineData(200, 3, false)]
    [InlineData(200, 3, true)]
    public void A_lasting_overload_keeps_the_goodput_high_and_the_queue_short(int capacity, double load, bool hasUnreachableMember)
    {
        var served = Run(capacity, Steady((int)(load * capacity), 20), hasUnreachableMember).FindAll(call => call.Latency is not null);

        Assert.InRange(served.Count, 19 * capacity, 21 * capacity);
        Assert.InRange(served.Where(call => call.At > 5000).Max(call => call.Latency!.Value), 0, 100 + 2 * 64_000 / capacity);
    }

    [Theory]
    [InlineData(60, 10, false)]
    [InlineData(300, 600, false)]
    [InlineData(500, 1, true)]
    public void Operations_for_a_silent_peer_do_not_keep_others_out(int blockedRate, int healthyRate, bool hasUnreachableMember)
    {
        var healthy = Steady(healthyRate, 10);

        Run(capacity: 1000, [.. Steady(blockedRate, 10, isBlocked: true), .. healthy], hasUnreachableMember);

        Assert.All(healthy, call => Assert.InRange(call.Latency ?? int.MaxValue, 0, 200));
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(100, true)]
    public void Only_many_clients_that_hang_up_are_a_sign_of_overload(int hangUps, bool isRejected)
    {
        var queue = new AdmissionQueue(64, TimeSpan.FromSeconds(5));
        foreach (var operation in Enumerable.Range(0, 200).Select(_ => queue.Arrive(TimeSpan.Zero)).ToList().TakeLast(hangUps))
            queue.Abandon(operation, TimeSpan.Zero);

        var next = queue.Arrive(TimeSpan.Zero);
        queue.Tick(TimeSpan.FromMilliseconds(500), hasUnreachableMember: false);

        Assert.Equal(isRejected, next.Admitted.Task.IsCompleted);
    }

    private static List<Call> Steady(int rate, int seconds, bool isBlocked = false) =>
        [.. Enumerable.Range(0, rate * seconds).Select(i => new Call(i * 1000 / rate, isBlocked))];

    private static List<Call> Run(int capacity, List<Call> calls, bool hasUnreachableMember = false)
    {
        var (queue, arrivals, random) = (new AdmissionQueue(64, TimeSpan.FromSeconds(5)), calls.ToLookup(call => call.At), new Random(1));
        List<(Call Call, AdmissionQueue.Operation Operation)> waiting = [], running = [];
        for (var ms = 0; ms < 30_000; ms++)
        {
            var now = TimeSpan.FromMilliseconds(ms);
            foreach (var call in arrivals[ms])
            {
                call.Work = 0.5 + random.NextDouble();
                waiting.Add((call, queue.Arrive(now)));
            }

            if (ms % 10 == 0 && queue.HasWaiters)
                queue.Tick(now, hasUnreachableMember);
            running.AddRange(waiting.Where(each => each.Operation.Admitted.Task is { IsCompleted: true, Result: true } && !each.Call.IsBlocked));
            waiting.RemoveAll(each => each.Operation.Admitted.Task.IsCompleted);
            foreach (var (call, operation) in running)
            {
                call.Work -= capacity / 1000.0 / running.Count;
                if (call.Work > 0)
                    continue;
                call.Latency = ms - call.At;
                queue.Finish(operation, now);
            }

            running.RemoveAll(each => each.Call.Latency is not null);
        }

        Assert.Empty(waiting);
        return calls;
    }

    private sealed record Call(int At, bool IsBlocked = false)
    {
        public double Work { get; set; }

        public int? Latency { get; set; }
    }
}
