using System.Net;
using System.Net.Sockets;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;
using Xunit;

namespace ActorDist.Lab.Tests.Clients;

/// <summary>All clients classify outcomes in the same way. They report a write as failed only if it certainly was not applied.</summary>
public sealed class OutcomeSpec
{
    private const string NodesWord = """503 {"outcome":"failed","error":"no majority"}""";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private static readonly Dictionary<string, Func<Uri, Task<OperationOutcome>>> Changes = new(StringComparer.Ordinal)
    {
        ["register"] = async node => (await new NodeClient(node).RegisterAsync("a", RegisterCommand.Put("1"), Cancellation)).Outcome,
        ["deleted register"] = async node =>
            (await new NodeClient(node).RegisterAsync("a", RegisterCommand.Delete(), Cancellation)).Outcome,
        ["transaction"] = async node =>
            (await new NodeClient(node).TransactAsync(new Transaction { Then = [Step.Put("a", "1")] }, Cancellation)).Outcome,
        ["quorum store"] = async node =>
            (await new NodeClient(node).QuorumPutAsync("a/b", "1", new(), context: null, Cancellation)).Outcome,
        ["deleted object"] = async node => (await new NodeClient(node).QuorumDeleteAsync("a/b", new(), "seen", Cancellation)).Outcome,
        ["replicated object"] = node =>
            new NodeClient(node).ChangeCrdtAsync("pncounter", "a", new CrdtAct("inc"), Reach.Local, Cancellation),
        ["recipe"] = async node =>
            (await new NodeClient(node).TryRecipeAsync("counter/a", "add", new { Number = 1 }, Cancellation)).Known(),
        ["request to scale"] = async node => Of((await new NodeClient(node).SubmitAsync(new ScalingRequest("a", "web", 1), Patience, Cancellation)).Outcome),
        ["policy"] = async node => Of((await new GroupClient(node, "a").ExecuteAsync(
            new GroupHandle("a", "b", "c", new Dictionary<int, string> { [1] = "d" }), 1, "key", Patience, Cancellation)).Outcome),
        ["any client's"] = async node =>
        {
            using var client = new ClusterClient(new ClientOptions(node) { Patience = TimeSpan.Zero });
            return (await Assert.ThrowsAsync<NotDoneException>(() => client.Registers.DeleteAsync("a", Cancellation))).MayBeDone ? OperationOutcome.Unknown : OperationOutcome.Failed;
        },
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static TheoryData<string> Names => [.. Changes.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_write_fails_if_the_connection_is_refused(string change)
    {
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var nobody = new Uri($"http://{taken.LocalEndpoint}");
        taken.Stop();
        Assert.Equal(OperationOutcome.Failed, await Changes[change](nobody));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_write_is_unknown_if_the_node_dies_before_it_answers(string change) =>
        Assert.Equal(OperationOutcome.Unknown, await AskAsync(change, ""));

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_server_error_is_unknown_unless_the_node_reports_a_failure(string change)
    {
        Assert.Equal(OperationOutcome.Failed, await AskAsync(change, NodesWord));
        Assert.Equal(OperationOutcome.Unknown, await AskAsync(change, NodesWord.Replace("failed", "unknown", StringComparison.Ordinal)));
        Assert.Equal(OperationOutcome.Unknown, await AskAsync(change, """502 {"error":"a proxy's"}"""));
        Assert.Equal(OperationOutcome.Unknown, await AskAsync(change, "500 A node that failed over it says nothing of what it had done."));
    }

    [Theory]
    [InlineData("204 ", OperationOutcome.Ok)]
    [InlineData("""412 {"error":"another version"}""", OperationOutcome.Failed)]
    [InlineData("""507 {"outcome":"full"}""", OperationOutcome.Failed)]
    [InlineData("""409 {"error":{"type":"AmbiguousName"}}""", OperationOutcome.Failed)]
    [InlineData("""409 {"error":{"type":"IdempotencyKeyInProgress"}}""", OperationOutcome.Unknown)]
    public async Task The_reply_of_the_node_determines_the_outcome(string answer, OperationOutcome expected)
    {
        using var node = new DyingNode(answer);
        Assert.Equal(expected, (await NodeHttp.SendAsync(HttpMethod.Post, node.Address, body: null, Patience, Cancellation)).Known());
    }

    [Fact]
    public async Task A_quorum_get_returns_all_siblings()
    {
        using var node = new DyingNode("""300 {"key":"a/b","siblings":[{"value":"book"},{"value":"pen"}],"context":"c","replicas":[]}""");
        var read = await new NodeClient(node.Address).QuorumGetAsync("a/b", new(), Cancellation);
        Assert.True(read.IsAnswered);
        Assert.Equal(["book", "pen"], read.Values);
    }

    [Fact]
    public async Task An_unanswered_read_counts_as_failed()
    {
        using var node = new DyingNode("");
        var (outcome, _) = await new NodeClient(node.Address).RegisterAsync("a", RegisterCommand.Get(), Cancellation);
        Assert.Equal(OperationOutcome.Failed, outcome);
    }

    [Fact]
    public async Task A_timeout_is_a_failure_before_connecting_and_unknown_afterwards()
    {
        using var door = new TcpListener(IPAddress.Loopback, 0);
        door.Start(backlog: 1);
        var address = new Uri($"http://{door.LocalEndpoint}");
        using var requests = new SingleRequests(new SocketsHttpHandler { ConnectTimeout = TimeSpan.FromMilliseconds(400) });
        // The listener never accepts. The first connections wait in its backlog, and later ones cannot connect.
        List<Outcome> outcomes = [];
        while (outcomes.Count < 10 && !outcomes.Contains(Outcome.NotDone))
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, address);
            outcomes.Add((await requests.SendAsync(request, TimeSpan.FromMilliseconds(800), Cancellation)).Outcome);
        }

        Assert.Equal((Outcome.Unknown, Outcome.NotDone), (outcomes[0], outcomes[^1]));
    }

    [Fact]
    public async Task Every_retry_has_the_same_idempotency_key()
    {
        using var node = new DyingNode("500 ", """409 {"error":{"type":"IdempotencyKeyInProgress"}}""", "", "202 {}");
        using var client = new ClusterClient(new ClientOptions(node.Address));
        await client.Groups.ScaleAsync("a", "web", 1, Cancellation);
        var keys = node.Asked.Select(asked => asked.Split("\r\n").Single(line => line.StartsWith("Idempotency-Key", StringComparison.OrdinalIgnoreCase)));
        Assert.Single(keys.ToHashSet(StringComparer.Ordinal));
    }

    private static OperationOutcome Of(SubmitOutcome outcome) => outcome switch
    {
        SubmitOutcome.Executed => OperationOutcome.Ok,
        SubmitOutcome.Unknown => OperationOutcome.Unknown,
        _ => OperationOutcome.Failed,
    };

    private static async Task<OperationOutcome> AskAsync(string change, string answer)
    {
        using var node = new DyingNode(answer);
        return await Changes[change](node.Address);
    }
}
