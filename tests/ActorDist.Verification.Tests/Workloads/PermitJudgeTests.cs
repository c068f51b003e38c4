using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Locks;
using Xunit;

namespace ActorDist.Verification.Tests.Workloads;

public sealed class PermitJudgeTests
{
    [Fact]
    public void Holding_more_permits_than_the_limit_is_a_violation()
    {
        PermitHold[] full = [new(0, 2, 0, 10), new(1, 1, 5, 20), new(2, 2, 10, 30)];
        Assert.Equal(Verdict.Held, new PermitJudge(3).Judge(full).Verdict);
        Assert.Equal(Verdict.Unknown, new PermitJudge(4).Judge(full).Verdict);

        var found = new PermitJudge(3).Judge([.. full, new PermitHold(3, 1, 19, 25)]);
        Assert.Equal("Process 3 got an impossible reply: 1 of 3 permits were granted to it at 19, while others had 3.", found.Sentence);
        Assert.Equal(3, found.Witness.Count);
    }
}
