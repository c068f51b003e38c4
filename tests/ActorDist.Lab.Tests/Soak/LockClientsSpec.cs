using ActorDist.NodeVerification.Workloads;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Locks;
using Xunit;

namespace ActorDist.Lab.Tests.Soak;

public sealed class LockClientsSpec
{
    [Fact]
    public void Accepting_a_lower_token_after_a_higher_one_was_acknowledged_is_a_violation() =>
        Assert.Equal(Verdict.Violated, Fencing([Write(2, 10, 20), Write(1, 30, 40)]));

    [Fact]
    public void Fencing_holds_if_some_order_of_the_writes_explains_the_replies()
    {
        // The write with the lower token was called later, but the two overlapped.
        Assert.Equal(Verdict.Held, Fencing([Write(2, 10, 50), Write(1, 30, 40)]));
        Assert.Equal(Verdict.Held, Fencing([Write(3, 5, 60), Write(2, 10, 50), Write(1, 30, 40), Write(4, 61, 62)]));
        Assert.Equal(Verdict.Held, Fencing([Write(2, 10, 20), Write(1, 30, 40, "stale")]));
    }

    private static Verdict Fencing(ClientOperation[] writes) => LockJudge.Fencing(LockClients.InOrder(writes)).Verdict;

    private static ClientOperation Write(long token, long call, long end, string answer = "ok") =>
        new(0, "put", "resource", token, call) { Return = end, Output = answer, Outcome = OperationOutcome.Ok };
}
