using ActorDist.Core.Membership;
using CsCheck;
using Xunit;

namespace ActorDist.Core.Tests.Membership;

public sealed class EarlyMinorityTests
{
    private static readonly TimeSpan After = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestGap = TimeSpan.FromSeconds(1);

    [Theory]
    [InlineData("11111", false)]
    [InlineData("11100", false)]
    [InlineData("00111", false)]
    [InlineData("11000", true)]
    [InlineData("00011", true)]
    [InlineData("00001", true)]
    [InlineData("1100", false)] // half, with the lowest address
    [InlineData("0011", true)] // the other half
    [InlineData("10", false)]
    [InlineData("01", true)]
    [InlineData("1", false)]
    public void A_minority_or_the_half_without_the_lowest_address_shuts_down(string heard, bool ends) =>
        Assert.Equal(ends, EndsAt([.. Enumerable.Repeat(heard, 40)]) is not null);

    /// <summary>Each letter is a member that is Up, Down or Joining. A capital letter means that the member is reachable.</summary>
    [Theory]
    [InlineData("Uud", true)] // an isolated node has downed one peer
    [InlineData("Udd", true)]
    [InlineData("UUd", false)]
    [InlineData("UDuu", true)]
    [InlineData("UJuu", true)]
    [InlineData("Ujj", false)]
    public void Should_count_silent_downed_members_but_no_joining_ones(string members, bool ends)
    {
        var counted = members.Where(member => EarlyMinority.Counts(member is 'U' or 'u', member is 'D' or 'd', char.IsUpper(member)));

        Assert.Equal(ends, EndsAt([.. Enumerable.Repeat(Text([.. counted.Select(char.IsUpper)]), 40)]) is not null);
    }

    [Fact]
    public void A_minority_shuts_down_only_after_the_full_timeout() =>
        Assert.Equal(After, EndsAt([.. Enumerable.Repeat("11000", 40)]) - Step);

    [Theory]
    [InlineData("0", true)]
    [InlineData("100", true)]
    [InlineData("110", false)]
    [InlineData("", false)] // it has not been let in yet
    public void A_joining_node_waits_five_seconds_longer_before_it_shuts_down(string heard, bool ends) =>
        Assert.Equal(ends ? After + TimeSpan.FromSeconds(5) : null, EndsAt([.. Enumerable.Repeat(heard, 40)], isJoining: true) - Step);

    [Fact]
    public void Brief_contact_with_the_majority_restarts_the_timeout()
    {
        string[] looks = [.. Enumerable.Repeat("11000", 11), "11100", .. Enumerable.Repeat("11000", 11), "11111"];

        Assert.Null(EndsAt(looks));
    }

    [Fact]
    public void A_pause_of_the_process_restarts_the_timeout()
    {
        var rule = new EarlyMinority(After, LongestGap);
        for (var at = Step; at < After; at += Step)
            Assert.False(rule.Look(Members("11000"), at));

        Assert.False(rule.Look(Members("11000"), After + (5 * After)));
        Assert.Null(rule.Since);
    }

    /// <summary>Each side hears only its own members.</summary>
    [Fact]
    public void Exactly_one_side_of_a_partition_survives() =>
        Gen.Int[1, 9].SelectMany(count => Gen.Bool.Array[count]).Sample(side =>
        {
            var one = EndsAt([.. Enumerable.Repeat(Text(side), 20)]) is not null;
            var other = EndsAt([.. Enumerable.Repeat(Text([.. side.Select(member => !member)]), 20)]) is not null;
            var isWhole = side.All(member => member) || side.All(member => !member);
            Assert.True(isWhole || one != other, Text(side));
        });

    private static TimeSpan? EndsAt(string[] looks, bool isJoining = false)
    {
        var rule = new EarlyMinority(After, LongestGap);
        var now = TimeSpan.Zero;
        foreach (var look in looks)
        {
            now += Step;
            if (isJoining ? rule.LookWhileJoining(Members(look), now) : rule.Look(Members(look), now))
                return now;
        }

        return null;
    }

    private static string Text(bool[] heard) => string.Concat(heard.Select(member => member ? '1' : '0'));

    private static Hearing[] Members(string heard) =>
        [.. heard.Select((c, i) => new Hearing(new MemberKey($"127.0.0.1:{i}", i), c == '1'))];
}
