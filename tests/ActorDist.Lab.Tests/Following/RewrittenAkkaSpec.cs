using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorDist.Lab.Following;
using Xunit;

namespace ActorDist.Lab.Tests.Following;

/// <summary>
/// The probe sends 400 orders, 60 at a time, and follows the odd ones. Each message holds its order's number, which the hooks cannot
/// read. All tests of one Akka version share a run.
/// </summary>
[FullTier]
public sealed partial class RewrittenAkkaSpec
{
    private const int Orders = 400;

    /// <summary>An order passes Ask, sharding, a router, await, Forward, PipeTo, the journal, DistributedData and a timer.</summary>
    private static readonly string[] Way =
    [
        "request", "Order ShardRegion", "Order Shard", "Order Cart", "Quote Pricer", "Quote Tax", "Quote Rates", "Priced Cart",
        "WriteMessages UnorderedJournal", "WriteMessageSuccess Cart", "Update Replicator", "Write Replicator", "WriteAck WriteAggregator",
        "UpdateSuccess Cart", "Settle Cart", "Receipt Clerk", "Done (outside)",
    ];

    private static readonly ConcurrentDictionary<bool, Task<ProbeRun>> Runs = new();

    public static TheoryData<bool> Versions => [true, false];

    [GeneratedRegex(@"\bN = (?<number>\d+)", RegexOptions.None, 10_000)]
    private static partial Regex Number { get; }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Each_followed_request_has_its_whole_chain_and_no_message_of_another(bool isOldest)
    {
        var run = await RunOf(isOldest);
        Assert.Equal(isOldest ? "1.5.71" : typeof(Akka.Actor.ActorSystem).Assembly.GetName().Version!.ToString(3), $"{run["akka"]}");
        var stashed = 0;
        for (var order = 1; order < Orders; order += 2)
        {
            var trace = run.Trace(order);
            var numbers = trace.Rows.SelectMany(row => Number.Matches(row.Contents ?? "")).Select(match => match.Groups["number"].Value);
            Assert.Equal([$"{order}"], numbers.Distinct(StringComparer.Ordinal), StringComparer.Ordinal);

            var chain = ChainTo(Assert.Single(trace.Rows, row => row.Message is "Done"), trace);
            var steps = chain.Select(row => row.From is Hop.Client ? row.Message : $"{row.Message} {row.Receiver}");
            Assert.True(Way.SequenceEqual(steps.Intersect(Way, StringComparer.Ordinal), StringComparer.Ordinal), trace.ToText(true));
            Assert.All(chain.Zip(chain.Skip(1)), pair => Assert.True(pair.First.Received < pair.Second.Sent, trace.ToText(true)));
            Assert.Equal(
                ["Late dead letter"],
                trace.Rows.Where(row => row is { IsAkkas: false, Problem: not null }).Select(Mark),
                StringComparer.Ordinal);
            Assert.Empty(run.Trace(order + 1).Rows);
            stashed += trace.Rows.Count(row => row is { Message: "Order", Stashed: > 0 });
        }

        Assert.InRange(stashed, 10, Orders);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Lost_unhandled_and_fatal_messages_are_marked(bool isOldest)
    {
        var marked = (await RunOf(isOldest)).Trace(1001).Rows.Where(row => row is { IsAkkas: false, Problem: not null }).ToList();

        Assert.Equal(
            ["Huge not received", "Strange unhandled", "Poison threw InvalidOperationException", "Late dead letter"],
            marked.Select(Mark),
            StringComparer.Ordinal);
        Assert.Equal(["/user/tax", "Tax", "Tax", "/user/nobody"], marked.Select(row => row.Receiver), StringComparer.Ordinal);
        Assert.All(marked, row => Assert.Equal("n2 n1", $"{row.From} {row.To}"));
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Messages_are_counted_by_sender_type_and_receiver_whether_or_not_they_are_followed(bool isOldest)
    {
        var run = await RunOf(isOldest);

        Assert.Equal(Orders, Total(run.Rows("messages", "to", "Cart").Where(row => $"{row["from"]} {row["message"]}" is "Shard Order")));
        Assert.Equal(Orders, Total(run.Rows("messages", "to", "Pricer").Where(row => $"{row["from"]}" is "Cart")));
        Assert.Equal(Orders, Total(run.Rows("messages", "from", "(timer)").Where(row => $"{row["message"]}" is "Settle")));
        Assert.Equal(Orders, Total(run.Rows("messages", "to", "(outside)").Where(row => $"{row["from"]}" is "Clerk")));
        Assert.Equal(Orders + 1, Total(run.Rows("messages", "to", "(dead letters)").Where(row => $"{row["message"]}" is "Late")));
        var quotes = run.Rows("messages", "from", "Pricer").OrderBy(row => $"{row["fromNode"]}", StringComparer.Ordinal).ToList();
        Assert.Equal(
            ["n1 Quote Tax", "n2 Quote Tax"],
            quotes.Select(row => $"{row["fromNode"]} {row["message"]} {row["to"]}"),
            StringComparer.Ordinal);
        Assert.Equal(Orders, Total(quotes));

        Assert.Equal(20, Total(run.Rows("actors", "type", "Cart")));
        Assert.Equal(0, Total(run.Rows("actors", "type", "Clerk")));
        Assert.Equal(
            ["1 false", "0 false"],
            run.Rows("actors", "type", "Tax").Select(row => $"{row["restarts"]} {row["isAkkas"]}"),
            StringComparer.Ordinal);
        Assert.Equal(
            ["true", "true"],
            run.Rows("actors", "type", "ShardRegion").Select(row => $"{row["isAkkas"]}"),
            StringComparer.Ordinal);
    }

    [Fact]
    public async Task An_ID_finds_its_entity_on_one_node()
    {
        var run = await RunOf(isOldest: false);

        Assert.Equal(20, run["entities"].AsArray().Sum(node => (int)node!["total"]!));
        Assert.Equal(20, run.Rows("shards", "region", "cart").Sum(shard => (int)shard["entities"]!));
        var found = Assert.Single(run["found"].AsArray().SelectMany(node => node!["entities"]!.AsArray()));
        Assert.Equal("cart cart/7", $"{found!["region"]} {found["id"]}");
    }

    [Fact]
    public async Task The_trace_of_a_long_loop_is_cut_and_says_so()
    {
        var trace = (await RunOf(isOldest: false)).Trace(1002);

        Assert.Equal(NodeTrace.MaxHops, trace.Rows.Count(row => row.Message is "Spin"));
        Assert.Contains("The record of n1 ends early", Assert.Single(trace.Gaps), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Contents_list_properties_and_items_unless_a_type_has_its_own_text()
    {
        var row = Assert.Single((await RunOf(isOldest: false)).Trace(1001).Rows, row => row.Message is "Strange");

        Assert.Equal("Strange { N = 1001, Items = [Late { N = 1001 }], Prices = [tea: 3], Card = a card }", row.Contents);
    }

    [Fact]
    public async Task A_node_records_no_contents_unless_asked()
    {
        var run = await RunOf(isOldest: false);

        Assert.Contains(run.Trace(1003).Rows, row => row.Message is "Priced");
        Assert.DoesNotContain("N = ", run["traces"]["1003"]!.ToJsonString(), StringComparison.Ordinal);
    }

    /// <summary>The first node does not read the overrides, the second does and changes one, and the third system is no cluster.</summary>
    [Theory]
    [MemberData(nameof(Versions))]
    public async Task The_overrides_reach_a_cluster_that_has_not_read_them_and_no_other_system(bool isOldest) =>
        Assert.Equal(
            ["lab", "own", "none"],
            (await RunOf(isOldest))["overrides"].AsArray().Select(source => $"{source}"),
            StringComparer.Ordinal);

    [Fact]
    public async Task With_the_stock_files_the_actors_are_still_counted()
    {
        var run = await ProbeRun.StartAsync(isOldest: false, rewrites: false);

        Assert.Equal(20, Total(run.Rows("actors", "type", "Cart")));
        Assert.All(run["actors"].AsArray(), node => Assert.Null(node!["messages"]));
        Assert.Contains("stock files", $"{run["actors"][0]!["gaps"]}", StringComparison.Ordinal);
    }

    private static Task<ProbeRun> RunOf(bool isOldest) => Runs.GetOrAdd(isOldest, each => ProbeRun.StartAsync(each, rewrites: true));

    private static string Mark(MessageStep row) => $"{row.Message} {row.Problem}";

    private static int Total(IEnumerable<JsonNode> rows) => rows.Sum(row => (int)row["count"]!);

    private static List<MessageStep> ChainTo(MessageStep last, RequestTrace trace) =>
        last.Cause is { } cause ? [.. ChainTo(trace.Rows[cause], trace), last] : [last];
}
