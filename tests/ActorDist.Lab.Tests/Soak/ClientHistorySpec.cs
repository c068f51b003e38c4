using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.Lab.Tests.Soak;

public sealed class ClientHistorySpec
{
    [Fact]
    public void Events_at_the_same_time_keep_their_order()
    {
        var history = new ClientHistory(new RunRecorder(new DemoTimeline(silent: true), () => TimeSpan.Zero), clients: 1);

        for (var i = 0; i < 2; i++)
            history.End(0, history.Invoke(0, "read", key: null, input: null), OperationOutcome.Ok, output: null);

        Assert.Equal([EventType.Invoke, EventType.Ok, EventType.Invoke, EventType.Ok], history.Events().Select(each => each.Type));
    }
}
