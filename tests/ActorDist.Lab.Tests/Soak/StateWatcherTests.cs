using ActorDist.Lab.Demo;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Soak.Workloads.Streams;
using ActorDist.Verification.Workloads.Streams;
using Xunit;

namespace ActorDist.Lab.Tests.Soak;

public sealed class StateWatcherTests
{
    [Theory]
    [InlineData(25, null)]
    [InlineData(26, "went-back")]
    public void A_resumed_stream_may_lack_only_a_write_that_was_still_in_flight(long acknowledgedAtReconnect, string? anomaly)
    {
        var watcher = new StateWatcher("w", new RunRecorder(new DemoTimeline(silent: true)), () => { });

        watcher.Take(26);
        watcher.Reconnect(acknowledgedAtReconnect);
        watcher.Take(25);
        watcher.Take(26);

        Assert.Equal(anomaly, new StateStreamJudge().Judge([25, 26], [watcher.States]).Anomaly);
    }
}
