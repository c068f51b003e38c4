using ActorDist.Core.Membership;
using Xunit;

namespace ActorDist.Core.Tests.Membership;

public sealed class FailedJoinRuleTests
{
    private readonly FailedJoinRule _rule = new();

    [Fact]
    public void A_quarantine_restarts_a_node_only_until_it_knows_a_member()
    {
        Assert.NotNull(_rule.QuarantinedBy("n2"));
        Assert.Null(_rule.SawMember(isOwnPreviousProcess: false));
        Assert.Null(_rule.QuarantinedBy("n2"));
    }

    /// <summary>A member rightly rejects a removed node that is still running.</summary>
    [Fact]
    public void Rejecting_a_running_peer_restarts_a_node_only_until_it_knows_a_member()
    {
        Assert.NotNull(_rule.Rejected("n2"));
        _rule.SawMember(isOwnPreviousProcess: false);
        Assert.Null(_rule.Rejected("n2"));
    }

    [Theory]
    [InlineData(false, 15)]
    [InlineData(true, 3)]
    public void An_ignored_node_restarts_sooner_if_it_would_otherwise_shut_down(bool isOnLosingSide, int checks)
    {
        _rule.Check(isIgnored: true, isOnLosingSide);
        _rule.Check(isIgnored: false, isOnLosingSide);

        var reasons = Enumerable.Range(0, checks).Select(_ => _rule.Check(isIgnored: true, isOnLosingSide)).ToList();

        Assert.Equal(checks - 1, reasons.FindIndex(reason => reason is not null));
    }
}
