using ActorDist.Core.Membership;
using Xunit;

namespace ActorDist.Core.Tests.Membership;

public sealed class JoinRepeatRuleTests
{
    private static readonly JoinRepeatRule.KnownMember[] Members =
    [
        new(new MemberKey("n1", Uid: 11), IsStaying: true),
        new(new MemberKey("n2", Uid: 22), IsStaying: false),
    ];

    private readonly JoinRepeatRule _rule = new();

    [Fact]
    public void A_join_is_overdue_two_seconds_after_the_latest_attempt()
    {
        _rule.NoteAttempt(now: 0);
        _rule.NoteAttempt(now: 1_000);

        Assert.False(_rule.IsOverdue(isJoining: true, now: 2_999));
        Assert.True(_rule.IsOverdue(isJoining: true, now: 3_000));
    }

    [Fact]
    public void A_join_is_not_overdue_before_an_attempt_or_after_its_completion()
    {
        Assert.False(_rule.IsOverdue(isJoining: true, now: 60_000));

        _rule.NoteAttempt(now: 0);
        Assert.False(_rule.IsOverdue(isJoining: false, now: 60_000));
    }

    [Fact]
    public void An_overdue_node_asks_the_members_every_two_seconds()
    {
        _rule.NoteAttempt(now: 0);

        var checks = Enumerable.Range(0, 14).Select(check => check * 500L);
        var rounds = checks.Where(now => _rule.TryStartRound(isJoining: true, now)).ToList();

        Assert.Equal([2_000, 4_000, 6_000], rounds);
        Assert.False(_rule.TryStartRound(isJoining: false, now: 8_000));
    }

    [Fact]
    public void A_member_gets_one_repeat_per_round()
    {
        _rule.NoteAttempt(now: 0);
        Assert.True(_rule.TryStartRound(isJoining: true, now: 2_000));
        Assert.True(_rule.TryNoteRepeat(Members[0].Key));
        Assert.False(_rule.TryNoteRepeat(Members[0].Key));

        Assert.True(_rule.TryStartRound(isJoining: true, now: 4_000));
        Assert.True(_rule.TryNoteRepeat(Members[0].Key));
    }

    [Fact]
    public void A_join_is_not_repeated_to_a_member_that_is_leaving_or_down()
    {
        Assert.True(JoinRepeatRule.MayRepeatTo(new MemberKey("n1", Uid: 11), Members));
        Assert.False(JoinRepeatRule.MayRepeatTo(new MemberKey("n2", Uid: 22), Members));
    }

    [Theory]
    [InlineData("n1", 12)]
    [InlineData("n1", 0)]
    [InlineData("n3", 11)]
    public void A_join_is_not_repeated_to_a_process_that_differs_from_the_member_in_address_or_UID(string address, long uid) =>
        Assert.False(JoinRepeatRule.MayRepeatTo(new MemberKey(address, uid), Members));
}
