using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults;
using ActorDist.Faults.Links;
using CsCheck;
using Xunit;

namespace ActorDist.Cluster.Tests.Faults;

public sealed class LinkRuleSpec
{
    [Fact]
    public void A_slow_link_rule_is_parsed_and_printed_in_the_same_format()
    {
        var rule = LinkRule.Slow("100ms", "20ms", "64KiB", "1%");
        Assert.Equal((100, 20, 65536L, 0.01), (rule.Delay.TotalMilliseconds, rule.Jitter.TotalMilliseconds, rule.Rate!.Value, rule.Loss));
        Assert.Equal("slow delay 100ms jitter 20ms rate 64KiB loss 0.01", rule.ToString());
        Assert.Equal(("cut", "pass"), (LinkRule.Cut.ToString(), LinkRule.Pass.ToString()));
    }

    [Theory]
    [InlineData("61s", null, null, null, "60s")]
    [InlineData("-1ms", null, null, null, "from 0")]
    [InlineData("10ms", "11ms", null, null, "must not exceed the delay")]
    [InlineData(null, "1ms", null, null, "must not exceed the delay")]
    [InlineData(null, null, "1000B", null, "1KiB")]
    [InlineData(null, null, "2000MiB", null, "1048576KiB")]
    [InlineData(null, null, "fast", null, "'fast'")]
    [InlineData(null, null, null, "91%", "0.9")]
    [InlineData(null, null, null, "NaN", "'NaN'")]
    [InlineData(null, null, null, null, "needs a delay")]
    [InlineData("0ms", null, null, "0", "needs a delay")]
    public void A_malformed_or_out_of_range_value_is_named_in_the_error(
        string? delay, string? jitter, string? rate, string? loss, string named) =>
        Assert.Contains(
            named, Assert.Throws<FaultRefusedException>(() => LinkRule.Slow(delay, jitter, rate, loss)).Message, StringComparison.Ordinal);

    [Fact]
    public void A_rule_cannot_both_cut_and_slow_a_link() =>
        Assert.Throws<FaultRefusedException>(() => LinkRule.Of(cut: true, "1s", jitter: null, rate: null, loss: null));

    [Fact]
    public void Frames_arrive_after_the_delay_at_the_rate()
    {
        var pacer = new LinkPacer(LinkRule.Slow("100ms", null, "1KiB", null), () => 0);
        // 512 bytes take half a second on the wire; the second frame waits for the first.
        Assert.Equal(600, pacer.Arrival(512, TimeSpan.Zero).TotalMilliseconds);
        Assert.Equal(1100, pacer.Arrival(512, TimeSpan.Zero).TotalMilliseconds);
        // An idle link accumulates no bandwidth credit.
        Assert.Equal(60_600, pacer.Arrival(512, TimeSpan.FromSeconds(60)).TotalMilliseconds);
    }

    [Fact]
    public void A_lost_frame_arrives_after_a_retransmission_delay()
    {
        var chances = new Queue<double>([0.4, 0.4, 0.6, 0.6]);
        var pacer = new LinkPacer(LinkRule.Slow(null, null, null, "50%"), chances.Dequeue);
        Assert.Equal(2 * LinkPacer.Retransmission, pacer.Arrival(1, TimeSpan.Zero));
        Assert.Equal(TimeSpan.Zero, pacer.Arrival(1, TimeSpan.Zero));
    }

    [Fact]
    public void Jitter_stays_around_the_delay() => Gen.Double[0, 0.999].Sample(chance =>
    {
        var arrival = new LinkPacer(LinkRule.Slow("100ms", "30ms", null, null), () => chance).Arrival(1, TimeSpan.Zero);
        return arrival.TotalMilliseconds is >= 70 and <= 130;
    });
}
