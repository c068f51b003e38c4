using ActorDist.Verification.Histories;
using ActorDist.Verification.Histories.Formats;
using Xunit;

namespace ActorDist.Verification.Tests.Histories;

public sealed class IndependentHistoriesTests
{
    [Fact]
    public void Keys_move_from_the_values_to_the_events()
    {
        var events = IndependentHistories.TryUnwrap(Read(
            """
            {:process :nemesis :type :info :f :kill :value nil}
            {:process 0 :type :invoke :f :read :value [3 nil]}
            {:process 1 :type :invoke :f :cas :value ["b" [1 2]]}
            {:process 0 :type :ok :f :read :value [3 5]}
            {:process 1 :type :info :f :cas :value nil :error :timeout}
            """))!;
        Assert.Equal("3 nil, b [1,2], 3 5, b nil", string.Join(", ", events.Select(each => $"{each.Key} {each.Value?.ToJsonString() ?? "nil"}")));
    }

    [Theory]
    [InlineData("{:process 0 :type :invoke :f :cas :value [1 2]}")]
    [InlineData("{:process 0 :type :invoke :f :read :value nil} {:process 0 :type :ok :f :read :value [1 2]}")]
    [InlineData("{:process 0 :type :invoke :f :txn :value [[:r :x nil] [:r :y nil]]}")]
    [InlineData("{:process :nemesis :type :info :f :kill :value [1 2]}")]
    public void Other_histories_are_left_alone(string text) => Assert.Null(IndependentHistories.TryUnwrap(Read(text)));

    [Theory]
    [InlineData("[4 5]")]
    [InlineData("5")]
    public void A_reply_for_another_key_is_reported(string reply) => Assert.Equal(
        "Event 1: process 0 used key 3, but its reply is not of the form [3 value].",
        Assert.Throws<FormatException>(() => IndependentHistories.TryUnwrap(Read(
            $$"""{:process 0 :type :invoke :f :read :value [3 nil]} {:process 0 :type :ok :f :read :value {{reply}}}"""))).Message);

    private static IReadOnlyList<HistoryEvent> Read(string text) => EdnHistory.Read(new StringReader(text));
}
