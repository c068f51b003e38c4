using ActorDist.Lab.LocalDashboard;
using ActorDist.Management.Timelines;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class RequestLogTests
{
    private readonly RequestLog _log = new();

    private string Outcomes => string.Join(", ", _log.Attempts.Select(each => $"{each.Id} {each.Outcome} by {each.RanOn}"));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_retry_is_a_repeat_whichever_node_is_read_first(bool isOwnerFirst)
    {
        EventLine[] ofReceiver = [Accepted(0, "a"), Answered(9, "a"), Accepted(20, "a"), Answered(29, "a")];
        EventLine[] ofOwner = [new(At(5), "n2", "request-executed", "a"), new(At(25), "n2", "request-replayed", "a")];

        foreach (var line in isOwnerFirst ? ofOwner.Concat(ofReceiver) : ofReceiver.Concat(ofOwner))
            _log.Add(line);

        Assert.Equal("a executed by n2, a repeat by n2", Outcomes);
        Assert.Equal(("web, api", -2, "n1"), (_log.Attempts[0].Group, _log.Attempts[0].Change, _log.Attempts[0].Via));
    }

    [Fact]
    public void A_request_that_its_node_resent_is_not_a_repeat()
    {
        _log.Add(Accepted(0, "a"));
        _log.Add(Answered(9, "a"));
        _log.Add(new EventLine(At(6), "n2", "request-replayed", "a"));
        _log.Add(new EventLine(At(5), "n1", "request-executed", "a"));

        Assert.Equal("a executed by n2", Outcomes);
    }

    [Fact]
    public void An_open_attempt_ends_without_an_answer_with_its_process()
    {
        _log.Add(Accepted(0, "a"));
        _log.Add(Answered(1, "a"));
        _log.Add(Accepted(2, "b"));

        _log.EndAttemptsOf("n1.7", At(3));

        Assert.Equal("a acknowledged by n2, b unanswered by ", Outcomes);
    }

    [Fact]
    public void An_attempt_whose_client_gave_up_does_not_stay_open()
    {
        _log.Add(Accepted(0, "a"));
        _log.Add(Accepted(50_000, "b"));

        _log.EndOverdueAttempts(At(60_000));

        Assert.Equal("a unknown by , b  by ", Outcomes);
    }

    [Fact]
    public void Generated_requests_are_summarized_and_a_single_one_among_them_is_kept()
    {
        for (var i = 0; i < 500; i++)
        {
            _log.Add(Accepted(10 * i, $"load-{i:D6}"));
            _log.Add(Accepted(10 * i, $"t{i}x", "actordist-traffic/g1"));
            if (i == 100)
                _log.Add(Accepted(10 * i, "order-1"));
        }

        Assert.Equal("order-1", Assert.Single(_log.Attempts).Id);
        Assert.Equal("many requests load-*", Assert.Single(_log.Steps).Text);
    }

    [Fact]
    public void An_attempt_keeps_the_fields_of_its_events()
    {
        _log.Add(Accepted(0, "a") with { Fields = new() { Group = "web", Change = 3, IsCutShort = true } });
        _log.Add(Answered(1, "a") with { Fields = new() { Outcome = "failed", BypassedOwner = true, Rejection = "Another body." } });

        var expected = new RequestAttempt(At(0), "a", "web", 3, "n1", "n1.7")
        {
            Outcome = "failed",
            RanOn = "n2",
            BypassedOwner = true,
            Rejection = "Another body.",
            EndedAt = At(1),
            IsCutShort = true,
        };
        Assert.Equal(expected, Assert.Single(_log.Attempts));
    }

    [Fact]
    public void The_requests_of_a_node_that_sends_no_fields_are_left_out()
    {
        _log.Add(Accepted(0, "a") with { Fields = null, Detail = "group web, change -2" });
        _log.Add(Answered(1, "a") with { Fields = null, Detail = "executed" });

        Assert.Empty(_log.Attempts);
    }

    private static DateTimeOffset At(int ms) => DateTimeOffset.FromUnixTimeMilliseconds(ms);

    private static EventLine Accepted(int ms, string id, string group = "web, api") =>
        new(At(ms), "n1", "request-accepted", id, Id: "n1.7.1", Fields: new() { Group = group, Change = -2 });

    private static EventLine Answered(int ms, string id) =>
        new(At(ms), "n1", "request-answered", id, "n2", Id: "n1.7.2", Fields: new() { Outcome = "executed" });
}
