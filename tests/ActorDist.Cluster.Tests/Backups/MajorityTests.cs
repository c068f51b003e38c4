using ActorDist.Cluster.Backups.Parts;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Backups;

public sealed class MajorityTests
{
    [Fact]
    public async Task The_retries_outlast_a_queue_that_is_full_for_a_moment()
    {
        var drained = Environment.TickCount64 + 200;
        var outcome = await Majority.AskAsync(
            () => Task.FromResult(new Outcome(
                Environment.TickCount64 < drained ? OutcomeKind.Failed : OutcomeKind.Done, null, default, "")),
            "The queue stayed full");

        Assert.Equal(OutcomeKind.Done, outcome.Kind);
    }
}
