using ActorDist.Course.Experiments.Transactions.Orders;
using ActorDist.Harness.Verdicts;
using Xunit;

namespace ActorDist.Lab.Tests.Experiments;

[FullTier]
public sealed class TransactionOrdersSpec
{
    /// <summary><see cref="MutantsSpec"/> checks that the search catches each broken rule.</summary>
    [Fact]
    public async Task Every_run_is_equivalent_to_a_serial_order_of_its_transactions()
    {
        var (finding, _) = await Simulated.RunAsync(new TransactionOrders(new TransactionRules()), 1);
        Assert.True(finding.Verdict == Verdict.Held, finding.Reason);
        Assert.All(finding.Counts.Values, states => Assert.InRange(states, 50, long.MaxValue));
    }
}
