using ActorDist.Lab.AppChecks;
using ActorDist.Lab.AppChecks.Models;
using Xunit;

namespace ActorDist.Lab.Tests.AppChecks;

/// <summary>
/// A history is a list of steps, one second apart. <c>+1</c> is an acknowledged write and <c>?1</c> an unanswered one. <c>+3/1,2</c> has
/// read 1 and 2. <c>r1,2</c> is a read, and <c>f1,2</c> a final read, each through another node.
/// </summary>
public sealed class CheckModelTests
{
    [Theory]
    [InlineData("+1 +2 f1,2 f2,1", null)]
    [InlineData("+1 ?2 f1 f1", null)]
    [InlineData("+1 ?2 f1,2 f1,2", null)]
    [InlineData("+1 r +2 r1 f1,2", null)]
    [InlineData("+1 +2 f1", "Lost")]
    [InlineData("+1 +2 f1 f1,2", "Lost")]
    [InlineData("+1 +2 f1,2 f1", "Lost")]
    [InlineData("+1 ?2 r1,2 f1", "Lost")]
    [InlineData("+1 f1,1", "Repeated")]
    [InlineData("?1 r1,1 f1", "Repeated")]
    [InlineData("+1 f1,7", "Wrong")]
    public void A_set_has_each_acknowledged_value_once_on_every_node(string history, string? kind) =>
        Assert.Equal(kind, KindOf(new SetCheck(isStrict: false), history));

    [Theory]
    [InlineData("+1 r1 +2 r1,2 f1,2", null)]
    [InlineData("+1 r +2 r1,2 f1,2", "Stale")]
    [InlineData("+1 r1 f", "Lost")]
    public void A_strict_set_has_no_stale_read(string history, string? kind) =>
        Assert.Equal(kind, KindOf(new SetCheck(isStrict: true), history));

    [Theory]
    [InlineData("r +1 r1 +2 f2 f2", null)]
    [InlineData("+1 ?2 r1 f2", null)]
    [InlineData("+1 +2 f1 f1", "Lost")]
    [InlineData("+1 f", "Lost")]
    [InlineData("+1 +2 r1 f2", "Stale")]
    [InlineData("+1 ?2 r2 r1 f2", "Stale")]
    [InlineData("+1 +2 f1,2", "Wrong")]
    public void A_register_returns_the_latest_write(string history, string? kind) =>
        Assert.Equal(kind, KindOf(new RegisterCheck(), history));

    [Theory]
    [InlineData("+2 +5 f7", false, null)]
    [InlineData("+2 ?5 f2 f7", false, null)]
    [InlineData("+2 r0 f2", false, null)]
    [InlineData("+2 r0 f2", true, "Stale")]
    [InlineData("+2 +5 f7 f5", false, "Lost")]
    [InlineData("+2 ?5 f4", false, "Lost")]
    [InlineData("+2 +5 f9", false, "Repeated")]
    public void A_counter_is_the_acknowledged_amounts_and_any_of_the_others(string history, bool isStrict, string? kind) =>
        Assert.Equal(kind, KindOf(new CounterCheck(isStrict), history));

    [Theory]
    [InlineData("+1 +2 f1,2", null)]
    [InlineData("+1 +2/1 +3/2 f3", null)]
    [InlineData("+1 ?2/1 r1 f2", null)]
    [InlineData("+1 +2 +3/1 f3", "Lost")]
    [InlineData("+1 +2/1 +3/2 f1,3", "Stale")]
    [InlineData("+1 ?2/1 f1,2", "Stale")]
    [InlineData("+1 f1,1", "Repeated")]
    [InlineData("+1 f1,7", "Wrong")]
    public void A_sibling_stays_until_a_write_has_seen_it(string history, string? kind) =>
        Assert.Equal(kind, KindOf(new SiblingCheck(), history));

    [Fact]
    public void A_story_has_the_write_the_faults_after_it_and_the_read()
    {
        var lost = new SetCheck(isStrict: false).Judge(Parse("+1 +2 f1"))!;

        var story = Story.Tell(
            lost,
            [new(0.1, Story.Fault, "n1 was paused"), new(0.2, Story.Repair, "n1 resumed"), new(1.54, Story.Fault, "n2 was killed")]);

        Assert.Equal("An acknowledged write is lost: GET /a lacks 2.", lost.Sentence);
        Assert.Equal(
            ["n2 acknowledged the write of 2 (PUT /a)", "n2 was killed 40 ms later", "n3 answered GET /a without 2"],
            story.Select(step => step.Detail),
            StringComparer.Ordinal);
    }

    private static string? KindOf(ICheckModel model, string history) => model.Judge(Parse(history))?.Kind.ToString();

    private static AuditedKey Parse(string history)
    {
        var steps = history.Split(' ').Index().ToLookup(step => step.Item[0] is '+' or '?');
        var reads = steps[false].ToLookup(
            step => step.Item[0] is 'f',
            step => new CheckedRead($"n{step.Index + 1}", step.Index, step.Index + 0.5, Values(step.Item[1..])));
        var writes = steps[true].Select(step => Write(step.Index, step.Item));
        return new AuditedKey("GET /a", [.. writes], [.. reads[false]], [.. reads[true]], reads[true].First().From);
    }

    private static CheckedWrite Write(int time, string step)
    {
        var parts = step[1..].Split('/');
        var seen = Values(parts.ElementAtOrDefault(1) ?? "");
        var write = new CheckedWrite(Values(parts[0])[0], parts[0], "PUT /a", time) { Replaces = seen };
        write.Add(new Attempt($"n{time + 1}", time, time + 0.5, Status: null, IsAcknowledged: step[0] is '+'));
        write.Close();
        return write;
    }

    private static long[] Values(string list) =>
        [.. list.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(value => long.Parse(value, provider: null))];
}
