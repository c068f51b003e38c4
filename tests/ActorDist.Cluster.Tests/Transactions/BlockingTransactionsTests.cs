using ActorDist.Cluster.Transactions;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

public sealed class BlockingTransactionsTests
{
    [Fact]
    public void OfAllWhoWait_OneLooksAtTheVotesAndOneEndsItEachPatience()
    {
        var holders = new BlockingTransactions();
        var told = Enumerable.Range(0, 250).Select(now => (now, BlockerAction: holders.Meet(new OpId(1, 1), now, patience: 100))).ToList();
        Assert.Equal([(2, BlockerAction.Lingering), (100, BlockerAction.Overdue), (200, BlockerAction.Overdue)], told.Where(each => each.BlockerAction != BlockerAction.NothingNew));
        Assert.Equal(BlockerAction.NothingNew, holders.Meet(new OpId(2, 1), 300, patience: 100));
    }
}
