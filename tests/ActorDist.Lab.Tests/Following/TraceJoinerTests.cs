using ActorDist.Lab.Following;
using Xunit;

namespace ActorDist.Lab.Tests.Following;

public sealed class TraceJoinerTests
{
    private static readonly NodeTrace First = new(
        "n1",
        [
            new Hop(1, Hop.Client, "PUT /a", "(outside)", new Moment(1, 100)) { FromNode = Hop.Client, Received = new Moment(1, 100) },
            new Hop(2, "(outside)", "Put", "/user/store", new Moment(2, 200)) { Cause = 1, ToNode = "n2" },
            new Hop(3, "(outside)", "504", Hop.Client, new Moment(3, 900)) { Cause = 1, ToNode = Hop.Client },
        ],
        IsCut: false);

    [Theory]
    [InlineData(false, "not received")]
    [InlineData(true, "arrival unknown")]
    public void A_message_counts_as_lost_only_if_the_receivers_record_is_whole(bool isCut, string problem)
    {
        var trace = TraceJoiner.Join("n1", [First, new NodeTrace("n2", [], isCut)]);

        Assert.Equal([null, problem, null], trace.Rows.Select(row => row.Problem), StringComparer.Ordinal);
    }

    [Fact]
    public void The_arrival_at_a_silent_node_is_unknown() =>
        Assert.Equal("arrival unknown", TraceJoiner.Join("n1", [First]).Rows[1].Problem);

    [Fact]
    public void A_slow_clock_does_not_put_an_arrival_before_its_send()
    {
        Hop[] hops =
        [
            new(1, "(outside)", "Put", "Store", new Moment(1, 1)) { Cause = 2, FromNode = "n1", Received = new Moment(2, 2) },
            new(2, "Store", "Save", "Disk", new Moment(3, 3)) { Cause = 1, Contents = "Save\u001b[2J" },
        ];

        var trace = TraceJoiner.Join("n1", [new NodeTrace("n2", hops, IsCut: false), First]);

        Assert.Equal(
            ["1>2 PUT /a", "3>4 Put", "4>5 504", "5> Save"],
            trace.Rows.Select(row => $"{row.Sent}>{row.Received} {row.Message}"),
            StringComparer.Ordinal);
        Assert.Equal([null, 0, 0, 1], trace.Rows.Select(row => row.Cause));
        var text = trace.ToText(includesAkka: false);
        Assert.Contains("Save: Store -> Disk  [still in the mailbox]", text, StringComparison.Ordinal);
        Assert.DoesNotContain('\u001b', text);
    }

    [Fact]
    public void A_message_from_a_node_that_has_died_is_still_listed()
    {
        var hop = new Hop(1, "Cart", "Put", "Store", new Moment(1, 1)) { Cause = 7, FromNode = "n1", Received = new Moment(2, 2) };

        var row = Assert.Single(TraceJoiner.Join("n1", [new NodeTrace("n2", [hop], IsCut: false)]).Rows);

        Assert.Equal("n1 n2 Put: Cart -> Store", $"{row.From} {row.To} {row.Text}");
        Assert.Null(row.SentMs);
    }
}
