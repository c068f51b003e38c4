using ActorDist.Management.Overview.Gossip;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class GossipConvergenceTests
{
    [Theory]
    [InlineData("Up", true, true, true, "Converged: the leader can now move c to Up.")]
    [InlineData("Up", true, false, true, "Not converged: waiting for b to see")]
    [InlineData("Up", false, true, true, "Not converged: gossip cannot reach b. The leader cannot move c to Up")]
    [InlineData("Down", false, false, true, "Converged: the leader can now move c to Up and remove b.")]
    [InlineData("Up", true, true, false, "Converged, but the leader cannot move c to Up until min-nr-of-members")]
    public void A_view_says_what_a_joining_node_waits_for(string status, bool isReachable, bool hasSeen, bool hasMinimum, string expected)
    {
        GossipMember[] members =
        [
            new("a", "Up", IsReachable: true, HasSeen: true),
            new("b", status, isReachable, hasSeen),
            new("c", "Joining", IsReachable: true, HasSeen: false),
        ];

        var view = Convergence.ViewOf(at: 0, leader: "a", members, hasMinimum);

        Assert.StartsWith(expected, view.Explanation, StringComparison.Ordinal);
        Assert.Equal(expected.StartsWith("Converged", StringComparison.Ordinal), view.IsConverged);
    }
}
