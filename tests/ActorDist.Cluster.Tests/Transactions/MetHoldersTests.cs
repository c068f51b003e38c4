using ActorDist.Cluster.Transactions;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

public sealed class MetHoldersTests
{
    [Fact]
    public void OfAllWhoWait_OneLooksAtTheVotesAndOneEndsItEachPatience()
    {
        var holders = new MetHolders();
        var told = Enumerable.Range(0, 250).Select(now => (now, Meeting: holders.Meet(new OpId(1, 1), now, patience: 100))).ToList();
        Assert.Equal([(2, Meeting.Lingering), (100, Meeting.Overdue), (200, Meeting.Overdue)], told.Where(each => each.Meeting != Meeting.NothingNew));
        Assert.Equal(Meeting.NothingNew, holders.Meet(new OpId(2, 1), 300, patience: 100));
    }
}
