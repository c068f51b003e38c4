using ActorDist.Course.Experiments.Mailboxes;
using ActorDist.Harness.Verdicts;
using Xunit;

namespace ActorDist.Lab.Tests.Experiments;

public sealed class EventLoopSpec
{
    [Fact]
    public async Task An_actor_counts_exactly_and_unsynchronized_threads_lose_updates()
    {
        var (finding, _) = await Simulated.RunAsync(new EventLoop(), 1);
        Assert.Equal(Verdict.Held, finding.Verdict);
        Assert.Equal(finding.Counts["increments each way"], finding.Counts["counted by the actor"]);
        Assert.Equal(1, finding.Counts["at once in the actor"]);
        Assert.True(finding.Counts["lost by shared state"] > 0);
        Assert.True(finding.Counts["at once in shared state"] > 1);
    }
}
