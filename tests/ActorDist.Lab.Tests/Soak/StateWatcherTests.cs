using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Workloads.Streams;
using ActorDist.Verification.Workloads.Streams;
using Xunit;

namespace ActorDist.Lab.Tests.Soak;

public sealed class StateWatcherTests
{
    [Theory]
    [InlineData(25, null, "went-back")]
    [InlineData(25, true, null)]
    [InlineData(26, true, "went-back")]
    [InlineData(26, false, null)]
    public void A_resumed_stream_may_go_back_only_as_far_as_its_warning_says(long acknowledged, bool? hasMajority, string? anomaly)
    {
        var watcher = new StateWatcher("w", new RunRecorder(new DemoTimeline(silent: true)), () => { });

        watcher.Take(26);
        watcher.Reconnect(acknowledged);
        if (hasMajority is { } warning)
            watcher.BeWarned(warning);
        watcher.Take(25);
        watcher.Take(26);

        Assert.Equal(anomaly, new StateStreamJudge().Judge([25, 26], [watcher.States]).Anomaly);
    }
}
