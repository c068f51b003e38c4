using ActorDist.Core.Membership;
using Xunit;

namespace ActorDist.Core.Tests.Membership;

public sealed class QuarantiningMembersTests
{
    private static readonly MemberKey Self = new("n1", 1);
    private static readonly MemberKey Peer = new("n2", 2);
    private readonly QuarantiningMembers _quarantining = new();

    [Fact]
    public void A_member_is_remembered_until_it_is_removed_and_is_then_reported_once()
    {
        _quarantining.Add(Peer);
        _quarantining.Add(Peer);

        Assert.Empty(_quarantining.TakeRemoved([Self, Peer]));
        Assert.False(_quarantining.IsEmpty);
        Assert.Equal(["n2"], _quarantining.TakeRemoved([Self]));
        Assert.True(_quarantining.IsEmpty);
    }

    [Fact]
    public void A_member_is_forgotten_and_not_reported_if_a_new_process_at_its_address_has_joined()
    {
        _quarantining.Add(Peer);

        Assert.Empty(_quarantining.TakeRemoved([Self, new MemberKey("n2", 3)]));
        Assert.True(_quarantining.IsEmpty);
    }
}
