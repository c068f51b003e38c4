using System.Net;
using System.Net.Http.Json;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Plays the exercises of the Playground view, and random games.</summary>
public sealed class PlaygroundSpec : IAsyncLifetime
{
    private WebApplication _app = null!;
    private HttpClient _http = null!;

    public async ValueTask InitializeAsync()
    {
        _app = LoopbackServer.Create().Build();
        _app.UseRouting();
        _app.MapShippedRoutes(hasOptionalRoutes: false);
        _http = await _app.StartWithClientAsync();
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return _app.DisposeAsync();
    }

    /// <summary><c>verb:12</c> applies to the newest message from n1 to n2. <c>all</c> delivers everything, and <c>wait.NODE</c> also fires its timer.</summary>
    [Theory]
    [InlineData("quorum", "drop:13 deliver:12", "")]
    [InlineData("quorum", "drop:13 duplicate:12 all crash.n1 read.n3 all", "write \"A\": done, read: \"A\"")]
    [InlineData("quorum", "write.n3 all read.n2 all write.n2 all read.n1 all", "write \"A\": done, write \"B\": done, read: \"A\" and \"B\", write \"C\": done, read: \"C\"")]
    [InlineData("quorum", "crash.n2 crash.n3 wait.n1 restart.n2 read.n2 all", "write \"A\": unknown, read: \"A\"")]
    [InlineData("quorum&r=1&w=2", "drop:13 all read.n3", "write \"A\": done, read: nothing")]
    [InlineData("quorum&r=2&w=1", "drop:12 drop:13 crash.n1 read.n3 wait.n3", "write \"A\": done, read: nothing")]
    [InlineData("quorum&r=3&w=1", "drop:12 drop:13 read.n3 all", "write \"A\": done, read: \"A\"")]
    [InlineData("quorum&r=1&w=3", "drop:13 all", "")]
    [InlineData("consensus", "deliver:12 deliver:21 deliver:12 deliver:21", "write \"A\": done")]
    [InlineData("consensus", "drop:13 deliver:12 deliver:21 drop:13 deliver:12 crash.n1 crash.n2 restart.n2 read.n3 wait.n3", "read: \"A\"")]
    [InlineData("consensus", "drop:13 deliver:12 deliver:21 drop:13 drop:12 crash.n1 read.n3 wait.n3", "read: nothing")]
    public async Task Each_scripted_exercise_gives_the_client_its_expected_replies(string protocol, string script, string replies)
    {
        var (moves, state) = ("", await GetAsync(protocol, ""));
        foreach (var word in script.Split(' '))
        {
            if (word.Split(':') is [var verb, var link])
                await PlayAsync($"{verb}.{state.InFlight.Last(each => (each.From[1], each.To[1]) == (link[0], link[1])).Id}");
            else if (word.Split('.') is not ["all" or "wait", .. var node])
                await PlayAsync(word);
            else
                await SettleAsync(node);
        }

        Assert.Equal(replies, string.Join(", ", state.Rows.Where(row => row.To is "client").Select(row => row.Text)));

        async Task PlayAsync(string move) => state = await GetAsync(protocol, moves += $",{move}");

        async Task SettleAsync(string[] waiting)
        {
            while (state.InFlight.Length > 0 || (waiting is [var name] && state.Nodes[name[1] - '1'].Moves.Contains("timer", StringComparer.Ordinal)))
                await PlayAsync(state.InFlight is [var next, ..] ? $"deliver.{next.Id}" : $"timer.{waiting[0]}");
        }
    }

    [Theory]
    [InlineData("", "\"A\" is on 1 of 3 disks")]
    [InlineData("write.n3", "are concurrent, because no writer saw another's value. They become siblings")]
    [InlineData("write.n3,deliver.2", "They are kept as siblings")]
    public async Task The_summary_names_a_conflict_as_soon_as_two_writes_are_concurrent(string moves, string expected)
    {
        var summary = (await GetAsync("quorum", moves)).Summary;

        Assert.Contains(expected, summary, StringComparison.Ordinal);
        Assert.Equal(moves.Length > 0, summary.StartsWith("Conflict: ", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_second_chosen_value_is_explained_as_a_later_write()
    {
        var moves = "";
        var state = await DeliverAllAsync();
        Assert.DoesNotContain("later write", state.Summary, StringComparison.Ordinal);

        moves += ",write.n3";
        state = await DeliverAllAsync();

        Assert.StartsWith("Chosen: \"B\"", state.Summary, StringComparison.Ordinal);
        Assert.Contains("a later write: \"A\" was chosen first", state.Summary, StringComparison.Ordinal);

        async Task<State> DeliverAllAsync()
        {
            var latest = await GetAsync("consensus", moves);
            while (latest.InFlight is [var next, ..])
                latest = await GetAsync("consensus", moves += $",deliver.{next.Id}");
            return latest;
        }
    }

    [Theory]
    [InlineData("quorum")]
    [InlineData("consensus")]
    public async Task Every_offered_move_works_and_leaves_earlier_rows_unchanged(string protocol)
    {
        for (var seed = 0; seed < 5; seed++)
        {
            var (random, moves, state) = (new Random(seed), "", await GetAsync(protocol, ""));
            for (var i = 0; i < 60; i++)
            {
                string[] offered =
                [
                    .. state.Nodes.SelectMany(node => node.Moves.Select(verb => $"{verb}.{node.Name}")),
                    .. state.InFlight.SelectMany(each => ((string[])["deliver", "deliver", "deliver", "drop", "duplicate"]).Select(verb => $"{verb}.{each.Id}")),
                ];
                var before = state.Rows;
                state = await GetAsync(protocol, moves += $",{offered[random.Next(offered.Length)]}");
                Assert.Equal(before, state.Rows.Take(before.Length));
            }
        }
    }

    [Theory]
    [InlineData("protocol=raft", "raft")]
    [InlineData("r=4", "r must be 1, 2 or 3")]
    [InlineData("protocol=consensus&w=1", "only to the quorum protocol")]
    [InlineData("moves=drop.1,deliver.1", "deliver.1")]
    [InlineData("moves=crash.n2,write.n2", "write.n2")]
    public async Task An_impossible_move_is_named(string query, string named)
    {
        using var response = await _http.GetAsync($"/v1/playground?{query}", TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(named, await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken), StringComparison.Ordinal);
    }

    private async Task<State> GetAsync(string protocol, string moves) =>
        (await _http.GetFromJsonAsync<State>($"/v1/playground?protocol={protocol}&moves={moves}", TestContext.Current.CancellationToken))!;

    private sealed record State(Replica[] Nodes, Message[] InFlight, Message[] Rows, string Summary);

    private sealed record Replica(string Name, string[] Moves);

    private sealed record Message(int Id, string From, string To, string Text);
}
