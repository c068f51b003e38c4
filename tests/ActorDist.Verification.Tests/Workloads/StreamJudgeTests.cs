using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Streams;
using Xunit;

namespace ActorDist.Verification.Tests.Workloads;

/// <summary>
/// Valid and invalid streams. The event a11 has source a, start 1 and number 1. a12~a15 is a gap between two events, and one end may be
/// open.
/// </summary>
public sealed class StreamJudgeTests
{
    [Theory]
    // No event is missing, in any order of the sources.
    [InlineData("a11 a12 a13", "a11 a12 a13", null)]
    [InlineData("a11 b11 a12 b12", "b11 a11 a12 b12", null)]
    // Events before the first delivered one are not required. Later ones are.
    [InlineData("a11 a12 a13", "a12 a13", null)]
    [InlineData("a11 a12 a13", "a11 a13", "lost")]
    [InlineData("a11 a12 a13", "a11 a12", "lost")]
    [InlineData("a11 b11", "a11", "lost")]
    // A gap excuses only the events inside it.
    [InlineData("a11 a12 a13", "a11 a11~a13 a13", null)]
    [InlineData("a11 a12 a13 a14", "a11 a11~a13 a13", "lost")]
    [InlineData("a11 a12 a13 a14", "a11 a13~a14 a14", "lost")]
    [InlineData("a11 b11 b12", "a11 b11 a11~", "lost")]
    // A source restarts, with and without a gap. The events of its next start are checked separately.
    [InlineData("a11 a12 a21", "a11 a21", "lost")]
    [InlineData("a11 a12 a21", "a11 a11~a21 a21", null)]
    [InlineData("a11 a12 a21", "a11 a11~ a21", null)]
    [InlineData("a11 a12 a21", "a11 a11~", "lost")]
    // Events of a node that joined while the watcher was disconnected.
    [InlineData("a11 b11 b12", "a11 ~b12 b12", null)]
    // A reported gap in which nothing was missing.
    [InlineData("a11 a12", "a11 a11~ a12", null)]
    [InlineData("a11 a12", "a11 a12 a12", "repeated")]
    [InlineData("a11 a12 a13", "a11 a13 a12", "out-of-order")]
    [InlineData("a11 a21", "a21 a11", "out-of-order")]
    public void A_stream_delivers_every_event_once_and_in_order_or_reports_the_gap(string happened, string told, string? anomaly)
    {
        var judgement = new EventStreamJudge().Judge([.. happened.Split(' ').Select(Place)], [Stream(happened), Stream(told)]);
        Assert.Equal((anomaly is null ? Verdict.Held : Verdict.Violated, anomaly), (judgement.Verdict, judgement.Anomaly));
    }

    [Fact]
    public void An_event_stream_is_unknown_without_expected_events_or_without_watchers()
    {
        Assert.Equal(UnknownReason.NothingTested, new EventStreamJudge().Judge([], [Stream("a11")]).Reason);
        Assert.Equal(UnknownReason.NothingTested, new EventStreamJudge().Judge([Place("a11")], []).Reason);
    }

    [Theory]
    [InlineData("1 2 3", "1 2 3", null)]
    [InlineData("1 2 3", "3", null)]
    [InlineData("1 2 3", "1 2", "behind")]
    [InlineData("1 2 3", "1 3 3", "repeated")]
    [InlineData("1 2 3", "1 3 2 3", "went-back")]
    // After a notice that states may be older, a stream may go back. It must still reach the newest state.
    [InlineData("1 2 3", "1 3 ?2 3", null)]
    // State 4 was never acknowledged, and was lost with its node.
    [InlineData("1 2 3", "1 4 3", null)]
    [InlineData("1 2 3", "1 4 2 3", "went-back")]
    public void A_state_stream_never_goes_back_and_ends_with_the_newest_state(string acknowledged, string shown, string? anomaly)
    {
        var judgement = new StateStreamJudge().Judge(
            [.. Words(acknowledged).Select(long.Parse)],
            [new WatchedStates("w", [.. Words(shown).Select((word, time) => new ShownState(time, long.Parse(word.TrimStart('?')), word[0] == '?'))])]);
        Assert.Equal((anomaly is null ? Verdict.Held : Verdict.Violated, anomaly), (judgement.Verdict, judgement.Anomaly));
    }

    [Fact]
    public void A_state_stream_is_unknown_without_acknowledged_or_delivered_states()
    {
        Assert.Equal(UnknownReason.NothingTested, new StateStreamJudge().Judge([], [new WatchedStates("w", [new ShownState(1, 1)])]).Reason);
        Assert.Equal(UnknownReason.NothingTested, new StateStreamJudge().Judge([1], [new WatchedStates("w", [])]).Reason);
    }

    private static string[] Words(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static WatchedStream Stream(string text) => new("w", [.. Words(text).Select((word, time) => word.Split('~') is [var after, var before]
        ? (Told)new ToldGap(time, after.Length > 0 ? Place(after) : null, before.Length > 0 ? Place(before) : null)
        : new ToldEvent(time, Place(word)))]);

    private static StreamPlace Place(string text) => new(text[..1], text[1] - '0', text[2] - '0');
}
