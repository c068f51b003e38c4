using ActorDist.Cluster.Sharding;
using Akka.Actor;
using Akka.TestKit.Xunit;
using Xunit;

namespace ActorDist.Cluster.Tests.Sharding;

public sealed class RegionStartSpec(ITestOutputHelper output) : TestKit("akka.loglevel=INFO", "region-start", output)
{
    private int _calls;

    [Fact]
    public void A_start_that_times_out_is_repeated()
    {
        var region = RegionStart.WithRetry(Sys, () => ++_calls == 1 ? throw Timeout() : TestActor);

        Assert.Same(TestActor, region);
    }

    [Fact]
    public void A_second_timeout_fails_the_start()
    {
        Assert.Throws<AggregateException>(() => RegionStart.WithRetry(Sys, () => Fail(Timeout())));

        Assert.Equal(2, _calls);
    }

    [Fact]
    public void Another_error_fails_the_start_at_once()
    {
        var error = new AggregateException(new InvalidOperationException("wrong role"));

        Assert.Same(error, Assert.Throws<AggregateException>(() => RegionStart.WithRetry(Sys, () => Fail(error))));
        Assert.Equal(1, _calls);
    }

    [Fact]
    public async Task A_start_that_times_out_during_a_shutdown_is_not_repeated()
    {
        await CoordinatedShutdown.Get(Sys).Run(CoordinatedShutdown.ClrExitReason.Instance);

        Assert.Throws<AggregateException>(() => RegionStart.WithRetry(Sys, () => Fail(Timeout())));
        Assert.Equal(1, _calls);
    }

    /// <summary>The exception of <c>ClusterSharding.Start</c>, which blocks on an ask.</summary>
    private static AggregateException Timeout() => new(new AskTimeoutException("Timeout after 20.00 seconds"));

    private IActorRef Fail(Exception error)
    {
        _calls++;
        throw error;
    }
}
