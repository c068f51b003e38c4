using System.Text;
using ActorDist.Cluster.Quorum.Palettes;
using ActorDist.Cluster.Tests.Registers.Palettes;
using Xunit;

namespace ActorDist.Cluster.Tests.Quorum;

public sealed class QuorumPaletteSpec : IAsyncLifetime
{
    private readonly InMemoryQuorum _quorum = new();
    private CommandLine _pbm = null!;

    public ValueTask InitializeAsync()
    {
        _pbm = new CommandLine([new QuorumPalette(_quorum, _quorum)]);
        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync() => _pbm.DisposeAsync();

    [Fact]
    public async Task Put_get_resolve_and_delete_print_readable_clocks()
    {
        var absent = await _pbm.RunAsync("quorum", "get", "-k", "cart/alice");
        Assert.True(absent.IsError);
        Assert.StartsWith("cart/alice | absent | ", absent.Msg, StringComparison.Ordinal);
        var put = await _pbm.RunAsync("quorum", "put", "-k", "cart/alice", "-v", "milk", "-w", "all");
        Assert.StartsWith("cart/alice | written | n1:1 | ", put.Msg, StringComparison.Ordinal);
        await _pbm.RunAsync("quorum", "put", "-k", "cart/alice", "-v", "bread", "-w", "all");

        var got = await _pbm.RunAsync("quorum", "get", "-k", "cart/alice", "-r", "all");
        var lines = got.Msg.Split('\n');
        Assert.Equal("cart/alice | 2 values {n1:2} | " + Found(), lines[0]);
        Assert.Equal(["1 | n1:1 | milk", "2 | n1:2 | bread"], lines[1..3]);
        Assert.StartsWith("context ", lines[3], StringComparison.Ordinal);

        var siblings = await _pbm.RunAsync("quorum", "siblings", "-k", "cart/alice", "-r", "all");
        Assert.EndsWith("n3 holds 2 siblings {n1:2} | 9 bytes | epoch 1 | d1", siblings.Msg, StringComparison.Ordinal);

        var seen = lines[3]["context ".Length..];
        var resolved = await _pbm.RunAsync("quorum", "resolve", "-k", "cart/alice", "-c", seen, "--pick", "2", "-r", "all", "-w", "all");
        Assert.StartsWith("cart/alice | resolved 2 siblings | n1:3 | ", resolved.Msg, StringComparison.Ordinal);
        var one = await _pbm.RunAsync("quorum", "get", "-k", "cart/alice", "-r", "all");
        Assert.Equal("1 | n1:3 | bread", one.Msg.Split('\n')[1]);

        var context = one.Msg.Split('\n')[^1]["context ".Length..];
        var deleted = await _pbm.RunAsync("quorum", "delete", "-k", "cart/alice", "-c", context, "-w", "all");
        Assert.StartsWith("cart/alice | deleted | n1:4 | ", deleted.Msg, StringComparison.Ordinal);
        var gone = await _pbm.RunAsync("quorum", "get", "-k", "cart/alice", "-r", "all");
        Assert.True(gone.IsError);
        Assert.StartsWith("cart/alice | deleted | context ", gone.Msg, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--seen n1:1,n1:2 -v both")]
    [InlineData("--seen n1:1,n1:2 --pick n1:2")]
    [InlineData("-c CONTEXT -v both")]
    [InlineData("-c CONTEXT --pick 2")]
    public async Task Resolve_is_rejected_if_a_sibling_arrived_after_its_user_looked(string arguments)
    {
        await PutAsync("milk", "bread");
        var context = (await _quorum.GetAsync(new("cart/a"))).Context!.Value.ToString();
        await PutAsync("eggs");

        var rejected = await ResolveAsync(arguments.Replace("CONTEXT", context, StringComparison.Ordinal));

        Assert.True(rejected.IsError);
        Assert.Contains("nothing was written", rejected.Msg, StringComparison.Ordinal);
        Assert.Contains("3 | n1:3 | eggs", rejected.Msg, StringComparison.Ordinal);
        Assert.Equal("milk bread eggs", await ValuesAsync());
    }

    [Theory]
    [InlineData("--seen n1:2,n1:1 --pick n1:1", "milk")]
    [InlineData("--seen n1:2,n1:1 --pick n1:2", "bread")]
    [InlineData("--seen n1:1,n1:2 -v both", "both")]
    [InlineData("-c CONTEXT --pick n1:2", "bread")]
    [InlineData("-c CONTEXT --pick 3", "milk bread")]
    [InlineData("--seen n1:2,n1:1 --pick 1", "milk bread")]
    [InlineData("--seen n1:2 -v both", "milk bread")]
    [InlineData("-v both", "milk bread")]
    [InlineData("--pick 1", "milk bread")]
    public async Task Resolve_keeps_the_chosen_value_only_if_it_names_every_sibling(string arguments, string left)
    {
        await PutAsync("milk", "bread");
        var context = (await _quorum.GetAsync(new("cart/a"))).Context!.Value.ToString();

        var response = await ResolveAsync(arguments.Replace("CONTEXT", context, StringComparison.Ordinal));

        Assert.Equal(left, await ValuesAsync());
        Assert.Equal(left is "milk bread", response.IsError);
    }

    [Fact]
    public async Task Each_reply_in_a_session_has_the_token_for_the_next_request()
    {
        var put = await _pbm.RunAsync("quorum", "put", "-k", "cart/alice", "-v", "milk", "--session", "new");
        var session = put.Msg.Split('\n')[^1];
        Assert.StartsWith("session ", session, StringComparison.Ordinal);
        var got = await _pbm.RunAsync("quorum", "get", "-k", "cart/alice", "-r", "1", "--session", session["session ".Length..]);
        Assert.Equal("1 | n1:1 | milk", got.Msg.Split('\n')[1]);
        Assert.StartsWith("session ", got.Msg.Split('\n')[^1], StringComparison.Ordinal);
        var other = await _pbm.RunAsync("quorum", "get", "-k", "cart/bob", "-s", session["session ".Length..]);
        Assert.True(other.IsError);
        Assert.Contains("session: given for another key or cluster than cart/bob of c", other.Msg, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("session: neither one of new, read-your-writes, monotonic-reads nor base64url", "get", "-k", "cart/a", "--session", "%%")]
    [InlineData("key 'alice' is not of the form bucket/name", "get", "-k", "alice")]
    [InlineData("key holds the control character U+0007", "put", "-k", "cart/\a", "-v", "x")]
    [InlineData("r: 'some' is neither a number nor one of: one, quorum, all, default", "get", "-k", "cart/a", "-r", "some")]
    [InlineData("cart/a | failed | r is 4; it must be from 1 to 3, n", "get", "-k", "cart/a", "-r", "4")]
    [InlineData("'n' must be a whole number from 1 to 64, not '0'", "put", "-k", "cart/a", "-v", "x", "-n", "0")]
    [InlineData("--sloppy and --strict exclude each other; give one", "get", "-k", "cart/a", "--sloppy", "--strict")]
    [InlineData("context: not base64url", "put", "-k", "cart/a", "-v", "x", "-c", "%%")]
    [InlineData("cart/a | failed | context: 3 bytes are too few for one", "delete", "-k", "cart/a", "-c", "AAAA")]
    [InlineData("'timeout' must be a duration such as 500ms, 5s or 1m from 1ms to 60s, not '2h'", "get", "-k", "cart/a", "-t", "2h")]
    [InlineData("resolve needs either --value or --pick, to choose the value that replaces the siblings", "resolve", "-k", "cart/a")]
    public async Task An_invalid_command_names_the_limit_and_changes_nothing(string message, params string[] words)
    {
        await _pbm.AssertFailsAsync(message, ["quorum", .. words]);
        Assert.Empty((await _quorum.GetAsync(new("cart/a"))).Siblings);
    }

    [Fact]
    public async Task A_value_beyond_the_limit_is_refused()
    {
        var refused = await _pbm.RunAsync("quorum", "put", "-k", "cart/a", "-v", new string('x', 65_537));
        Assert.Equal("cart/a | failed | the value is 65537 bytes, the limit is 65536", refused.Msg);
    }

    [Fact]
    public async Task Many_siblings_cause_a_warning_and_then_a_rejection()
    {
        for (var i = 0; i < 3; i++)
            await _pbm.RunAsync("quorum", "put", "-k", "cart/a", "-v", $"v{i}", "-w", "all");
        var warned = await _pbm.RunAsync("quorum", "put", "-k", "cart/a", "-v", "v3", "-w", "all");
        Assert.EndsWith("warning: cart/a has 4 siblings; writes are refused beyond 4", warned.Msg, StringComparison.Ordinal);
        var refused = await _pbm.RunAsync("quorum", "put", "-k", "cart/a", "-v", "v4", "-w", "all");
        Assert.Contains("failed | cart/a would have 5 siblings, the limit is 4", refused.Msg, StringComparison.Ordinal);
        Assert.Equal(4, (await _quorum.GetAsync(new("cart/a"))).Siblings.Count);
    }

    [Fact]
    public async Task A_request_without_a_quorum_is_failed_unless_it_may_have_been_stored()
    {
        _quorum.TakeDown("n3", isNoticed: true);
        var failed = await _pbm.RunAsync("quorum", "put", "-k", "cart/a", "-v", "x", "-w", "all", "--strict");
        Assert.Equal("cart/a | failed | w is 3, but only 2 primaries can be reached", failed.Msg.Split(" | n")[0]);
        _quorum.TakeDown("n2", isNoticed: false);
        var unknown = await _pbm.RunAsync("quorum", "put", "-k", "cart/a", "-v", "x", "-w", "2", "--strict");
        Assert.StartsWith("cart/a | unknown | w is 2, but 1 replicas confirmed the write within 1000 ms", unknown.Msg, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Preflist_hints_stat_and_repair_print_their_results_by_node()
    {
        var places = await _pbm.RunAsync("quorum", "preflist", "-k", "cart/a");
        Assert.Equal(3, places.Msg.Split('\n').Length);
        Assert.Matches(@"\A1 \| n\d \| primary \| up\n", places.Msg);
        var hints = await _pbm.RunAsync("quorum", "hints");
        Assert.StartsWith("n1 keeps 7 hints for n9\n", hints.Msg, StringComparison.Ordinal);
        var stat = await _pbm.RunAsync("quorum", "stat");
        Assert.StartsWith(
            "n1 | 1 under way | 2 read repairs | 3 hints handed off | 4 exchanges, 5 objects received | trees built | sent 6 + 7 + 8 bytes\n",
            stat.Msg,
            StringComparison.Ordinal);
        var repair = await _pbm.RunAsync("quorum", "repair");
        Assert.StartsWith("n1 | compared with n2, n3 | 2 objects repaired here | 1234 bytes sent\n", repair.Msg, StringComparison.Ordinal);
        _quorum.TakeDown("n2", isNoticed: true);
        var partial = await _pbm.RunAsync("quorum", "repair");
        Assert.True(partial.IsError);
        Assert.Contains("no exchange with n2", partial.Msg, StringComparison.Ordinal);
    }

    /// <summary>Lists the replicas in the order of the key's preference list.</summary>
    private string Found() => string.Join(", ", _quorum.PreferenceList(new("cart/alice")).Select(place => $"{place.Node} found"));

    private async Task PutAsync(params string[] values)
    {
        foreach (var value in values)
            Assert.False((await _pbm.RunAsync("quorum", "put", "-k", "cart/a", "-v", value, "-w", "all")).IsError);
    }

    private async Task<(bool IsError, string Msg)> ResolveAsync(string arguments)
    {
        var response = await _pbm.RunAsync(["quorum", "resolve", "-k", "cart/a", .. arguments.Split(' ')]);
        return (response.IsError, response.Msg);
    }

    private async Task<string> ValuesAsync()
    {
        var siblings = (await _quorum.GetAsync(new("cart/a"))).Siblings;
        return string.Join(' ', siblings.Select(sibling => Encoding.UTF8.GetString(sibling.Content.Value.Span)));
    }
}
