using ActorDist.Cluster.Transactions;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

public sealed class BlockingTransactionsTests
{
    [Fact]
    public void One_waiter_checks_the_votes_of_a_blocker_and_one_resolves_it_after_each_timeout()
    {
        var blockers = new BlockingTransactions();
        var actions = Enumerable.Range(0, 250).Select(now => (now, Action: blockers.Observe(new OpId(1, 1), now, timeout: 100))).ToList();
        Assert.Equal(
            [(2, BlockerAction.Lingering), (100, BlockerAction.Overdue), (200, BlockerAction.Overdue)],
            actions.Where(each => each.Action != BlockerAction.Wait));
        Assert.Equal(BlockerAction.Wait, blockers.Observe(new OpId(2, 1), 300, timeout: 100));
    }
}
