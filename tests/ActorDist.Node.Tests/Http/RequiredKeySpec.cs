using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>A write that is sent twice applies once, unless its caller declines that. In each case, $ is a new name.</summary>
[Slow]
[Collection<OnRunningNode>]
public sealed partial class RequiredKeySpec(RunningNode node) : IDisposable
{
    private const string Groups = "v1.0/$/groups";
    private const string Web = Groups + "/web";
    private const string Up = """{"name":"up","type":"webhook","change":1,"cooldown":0}""";
    private const string NewGroup = """
        {"groupConfiguration":{"name":"web","cooldown":0,"minEntities":0,"maxEntities":9},
         "launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1"}}},
         "scalingPolicies":[{"name":"first","type":"webhook","change":1,"cooldown":0}]}
        """;

    /// <summary>Each write, and the read that shows how many times it was applied.</summary>
    private static readonly Dictionary<string, Write> Relative = new(StringComparer.Ordinal)
    {
        ["scale"] = new(Web + "/scale", """{"change":1}""", Web + "/state", read => (int?)read["group"]?["desiredCapacity"]),
        ["new group"] = new(Groups, NewGroup, Groups, read => Count(read["groups"]) - 1),
        ["new policy"] = new(Web + "/policies", $"[{Up}]", Web + "/policies", read => Count(read["policies"]) - 1),
        ["new webhook"] = new(
            Web + "/policies/first/webhooks", """[{"name":"w"}]""", Web + "/policies/first/webhooks", read => Count(read["webhooks"])),
        ["increment"] = new("v1/registers/$/increment", "", "v1/registers/$", Version),
        ["append"] = new("v1/registers/$/append", "x", "v1/registers/$", Version),
        ["transaction"] = new("v1/transactions", """{"success":[{"increment":"$"}]}""", "v1/registers/$", Version),
        ["two branches"] = new(
            "v1/transactions",
            """{"compare":[{"key":"$","exists":false}],"success":[{"put":"$","value":"a"}],"failure":[{"put":"$","value":"b"}]}""",
            "v1/registers/$",
            Version),
        ["trace"] = new("v1/traces", """{"command":["register","incr","-k","$"]}""", "v1/registers/$", Version),
        ["counter"] = new("v1/recipes/counter/$/add", """{"number":1}""", "v1/recipes/counter/$", read => (int?)read["state"]!["value"]),
        ["job"] = new("v1/recipes/work-queue/$/put", """{"value":"x","limit":3}""", "v1/recipes/work-queue/$", Items),
        ["item"] = new("v1/recipes/queue/$/put", """{"value":"x"}""", "v1/recipes/queue/$", Items),
        ["take"] = new("v1/recipes/queue/full-$/take", "{}", "v1/recipes/queue/full-$", read => 3 - Items(read)),
        ["CRDT inc"] = new("v1/crdts/pncounter/$", """{"act":"inc"}""", "v1/crdts/pncounter/$", read => (int?)read["value"]),
        ["CRDT dec"] = new("v1/crdts/op-counter/$?w=all", """{"act":"dec"}""", "v1/crdts/op-counter/$", read => -(int?)read["value"]),
        ["CRDT edit"] = new(
            "v1/crdts/text/$", """{"act":"edit","insert":"x"}""", "v1/crdts/text/$", read => ((string?)read["value"])?.Length),
    };

    private readonly HttpClient _http = new() { BaseAddress = node.Http.BaseAddress };
    private readonly string _name = $"n{Guid.NewGuid():N}";

    public static TheoryData<string> RelativeWrites => [.. Relative.Keys];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _http.Dispose();

    [Theory]
    [MemberData(nameof(RelativeWrites))]
    public async Task A_write_without_a_key_is_rejected_and_the_offered_key_applies_it_once(string name)
    {
        var write = await PrepareAsync(name);

        var (status, error) = await PostAsync(write.Route, write.Body);
        Assert.Equal((428, 0), (status, await TimesAsync(write)));

        var key = OfferedKey().Match(error).Groups["key"].Value;
        await DoneAsync(write.Route, write.Body, key);
        await DoneAsync(write.Route, write.Body, key);
        Assert.Equal(1, await TimesAsync(write));
    }

    [Theory]
    [MemberData(nameof(RelativeWrites))]
    public async Task A_key_in_quotes_is_the_same_key_and_only_its_replays_are_marked(string name)
    {
        var write = await PrepareAsync(name);

        // A trace takes only generated keys from the header, and shows a replay in its body.
        var isTrace = name is "trace";
        var prefix = isTrace ? "actordist-auto.." : "";
        string[] keys = [$"\"{prefix}a$\"", $"{prefix}a$", $"\"{prefix}a$\"", $"{prefix}b$", $"\"{prefix}b$\""];
        List<bool> marks = [];
        foreach (var key in keys)
            marks.Add(await IsReplayAsync(HttpMethod.Post, write.Route, write.Body, Named(key)));

        Assert.Equal(2, await TimesAsync(write));
        Assert.Equal([false, !isTrace, !isTrace, false, !isTrace], marks);
    }

    [Fact]
    public async Task A_repeated_request_id_is_marked_on_both_routes()
    {
        const string Request = """{"groupId":"$/web","change":1}""";
        var scale = await PrepareAsync("scale");

        Assert.False(await IsReplayAsync(HttpMethod.Put, "v1/requests/a$", Request));
        Assert.True(await IsReplayAsync(HttpMethod.Put, "v1/requests/a$", Request));
        Assert.True(await IsReplayAsync(HttpMethod.Post, scale.Route, scale.Body, Named("\"a$\"")));
        Assert.False(await IsReplayAsync(HttpMethod.Post, scale.Route, scale.Body, Named("\"b$\"")));
        Assert.True(await IsReplayAsync(HttpMethod.Put, "v1/requests/b$", Request));
        Assert.Equal(2, await TimesAsync(scale));
    }

    [Fact]
    public async Task A_repeated_opening_of_a_session_is_marked()
    {
        Assert.False(await IsReplayAsync(HttpMethod.Post, "v1/recipes/sessions", "{}", _name));
        Assert.True(await IsReplayAsync(HttpMethod.Post, "v1/recipes/sessions", "{}", $"\"{_name}\""));
    }

    [Theory]
    [MemberData(nameof(RelativeWrites))]
    public async Task A_placeholder_is_rejected_as_a_key(string name)
    {
        var write = await PrepareAsync(name);

        string[] printed = ["undefined", "null", "None", "(null)", "<no value>", "\"null\"", "\"\"", "\" \""];
        foreach (var key in (string[])[.. printed, $"{Guid.Empty}", $"{Guid.Empty:N}", $"urn:uuid:{Guid.Empty}"])
            Assert.Equal((key, 400), (key, (await PostAsync(write.Route, write.Body, key)).Status));
        Assert.Equal(0, await TimesAsync(write));
    }

    [Fact]
    public async Task A_placeholder_is_rejected_as_a_request_id_a_transaction_name_and_a_key_of_pbm()
    {
        using var body = new StringContent(Named("""{"groupId":"$","change":1}"""));
        using var request = await _http.PutAsync("v1/requests/undefined", body, Cancel);
        var transaction = await PostAsync("v1/transactions", """{"name":"null","success":[{"increment":"$"}]}""");
        var command = await node.PbmAsync(Named("register incr -k $ --id undefined"));

        Assert.Equal((400, 400), ((int)request.StatusCode, transaction.Status));
        Assert.Contains("unset variable", $"{command}", StringComparison.Ordinal);
        Assert.Equal(0, await TimesAsync(Relative["increment"]));
    }

    [Fact]
    public async Task A_late_retry_of_a_deletion_leaves_a_newer_backup_alone()
    {
        Assert.False(await IsReplayAsync(HttpMethod.Put, "v1/backups/$", body: ""));
        Assert.False(await IsReplayAsync(HttpMethod.Delete, "v1/backups/$", body: "", "cleanup"));
        Assert.False(await IsReplayAsync(HttpMethod.Put, "v1/backups/$", body: ""));

        Assert.True(await IsReplayAsync(HttpMethod.Delete, "v1/backups/$", body: "", "cleanup"));

        Assert.Contains(Named("$"), await _http.GetStringAsync("v1/backups", Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task None_in_quotes_declines_the_key()
    {
        var write = Relative["increment"];
        await DoneAsync(write.Route, write.Body, "\"none\"");
        await DoneAsync(write.Route, write.Body, "\"none\"");
        Assert.Equal(2, await TimesAsync(write));
    }

    [Theory]
    [InlineData("register incr -k $")]
    [InlineData("crdt inc -k $ -t pncounter")]
    [InlineData("recipe counter add -k $ -d 1")]
    public async Task Pbm_shows_a_replay(string line)
    {
        var first = await node.PbmAsync(Named($"{line} --id $"));
        var retry = await node.PbmAsync(Named($"{line} --id $"));

        Assert.DoesNotContain("\"isRepeat\":true", $"{first}", StringComparison.Ordinal);
        Assert.Contains("\"isRepeat\":true", $"{retry}", StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(RelativeWrites))]
    public async Task A_write_that_declines_the_key_applies_each_time(string name)
    {
        var write = await PrepareAsync(name);

        await DoneAsync(write.Route, write.Body, "none");
        await DoneAsync(write.Route, write.Body, "none");

        Assert.Equal(2, await TimesAsync(write));
    }

    [Fact]
    public async Task A_local_update_declines_the_key()
    {
        var write = Relative["CRDT inc"];

        await DoneAsync($"{write.Route}?w=local", write.Body);
        await DoneAsync($"{write.Route}?w=local", write.Body);

        Assert.Equal(2, await TimesAsync(write));
    }

    /// <summary>With a short-lived key, the node would not compare the requests, and "failed" would cover only the last attempt.</summary>
    [Fact]
    public async Task The_offered_key_has_the_whole_contract()
    {
        const string Route = "v1/registers/$/increment";
        var key = OfferedKey().Match((await PostAsync(Route, "")).Body).Groups["key"].Value;
        await DoneAsync(Route, """{"delta":1}""", key);

        Assert.Equal(422, (await PostAsync(Route, """{"delta":2}""", key)).Status);
    }

    [Fact]
    public Task A_busy_program_is_shown_a_short_lived_key() => Eventually.HoldsAsync(
        async () => ShortLivedKey().IsMatch((await PostAsync("v1/registers/$/increment", "")).Body),
        "the node shows a key with its epoch");

    [Fact]
    public async Task A_rejected_crdt_command_stays_rejected_under_its_key()
    {
        const string Spend = "crdt dec -k $ -t bounded-counter --id order";
        var first = await node.PbmAsync(Named(Spend));
        await node.PbmAsync(Named("crdt inc -k $ -t bounded-counter -b 5"));

        var copy = await node.PbmAsync(Named(Spend));

        Assert.True(first.GetProperty("error").GetBoolean(), $"{first}");
        Assert.Equal($"{first}", $"{copy}");
        Assert.Equal(5, (int?)(await GetAsync("v1/crdts/bounded-counter/$"))["value"]);
    }

    [Theory]
    [InlineData("v1/transactions", """{"success":[{"get":"$"}]}""")]
    [InlineData("v1/transactions", """{"compare":[{"key":"$","exists":false}],"success":[{"put":"$","value":"a"}]}""")]
    [InlineData("v1/transactions", """{"name":"$","success":[{"increment":"$"}]}""")]
    [InlineData("v1/crdts/aw-set/$?w=majority", """{"act":"add","element":"milk"}""")]
    [InlineData("v1/recipes/counter/$/set", """{"number":3}""")]
    [InlineData("v1/recipes/fenced/$/put", """{"token":1,"value":"x"}""")]
    [InlineData("v1/traces", """{"command":["register","put","-k","$","-v","1"]}""")]
    public async Task A_write_whose_repeat_is_harmless_needs_no_key(string route, string body) =>
        Assert.InRange((await PostAsync(route, body)).Status, 200, 204);

    [Fact]
    public async Task A_lock_needs_a_key_only_while_it_is_re_entered()
    {
        const string Lock = "v1/recipes/lock/$";
        var session = JsonNode.Parse(await DoneAsync("v1/recipes/sessions", "{}"))!["session"];
        var holder = $$"""{"session":"{{session}}"}""";
        var reentry = $$"""{"session":"{{session}}","reentrant":true}""";
        await DoneAsync($"{Lock}/acquire", holder);

        Assert.Equal(428, (await PostAsync($"{Lock}/acquire", reentry)).Status);
        await DoneAsync($"{Lock}/acquire", reentry, "enter");
        Assert.Equal(428, (await PostAsync($"{Lock}/release", holder)).Status);
        await DoneAsync($"{Lock}/release", holder, "leave");
        await DoneAsync($"{Lock}/release", holder, "leave");

        Assert.Equal(1, Count((await GetAsync(Lock))["state"]!["holders"]));
        await DoneAsync($"{Lock}/release", holder);
        Assert.Equal(0, Count((await GetAsync(Lock))["state"]!["holders"]));
        Assert.Equal(404, (await PostAsync($"{Lock}/release", holder)).Status);
    }

    [Theory]
    [InlineData("register incr -k $", "increment", "--id")]
    [InlineData("register append -k $ -v x", "append", "--id")]
    [InlineData("txn run -t incr\t$\t1", "transaction", "--id")]
    [InlineData("recipe counter add -k $ -d 1", "counter", "--id")]
    [InlineData("recipe queue put -k $ -v x", "item", "--id")]
    [InlineData("recipe queue take -k full-$", "take", "--id")]
    [InlineData("recipe work-queue put -k $ -v x", "job", "--id")]
    [InlineData("crdt inc -k $ -t pncounter -w majority", "CRDT inc", "--id")]
    [InlineData("crdt dec -k $ -t op-counter -w all", "CRDT dec", "--id")]
    [InlineData("crdt edit -k $ -t text -s x -w majority", "CRDT edit", "--id")]
    [InlineData("autoscale create -t $ -n api", "new group", "--key")]
    [InlineData("autoscale policy -g $/web -n up -c 1", "new policy", "--key")]
    [InlineData("autoscale execute -g $/web -p first", "scale", "--key")]
    public async Task A_command_retried_with_the_key_that_pbm_generated_applies_once(string line, string name, string option)
    {
        var write = await PrepareAsync(name);
        var key = $"actordist-auto..{Guid.NewGuid():N}";

        var first = await node.PbmAsync(Named(line), key: key);
        var retry = await node.PbmAsync($"{Named(line)} {option} {key}");

        Assert.False(first.GetProperty("error").GetBoolean() || retry.GetProperty("error").GetBoolean(), $"{first} {retry}");
        Assert.Equal(1, await TimesAsync(write));
        await node.PbmAsync($"{Named(line)} {option} none");
        await node.PbmAsync($"{Named(line)} {option} none");
        Assert.Equal(3, await TimesAsync(write));
    }

    private static int? Version(JsonNode read) => (int?)read["version"];

    private static int? Items(JsonNode read) => Count(read["state"]!["items"]);

    private static int? Count(JsonNode? list) => list!.AsArray().Count;

    [GeneratedRegex(@"-H 'Idempotency-Key: (?<key>[^']+)'", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex OfferedKey();

    [GeneratedRegex(@"actordist-auto\.\d+\.\w+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex ShortLivedKey();

    private string Named(string text) => text.Replace("$", _name, StringComparison.Ordinal);

    private async Task<Write> PrepareAsync(string name)
    {
        await DoneAsync(Groups, NewGroup, "first");
        foreach (var item in (string[])["a", "b", "c"])
            await DoneAsync("v1/recipes/queue/full-$/put", """{"value":"x"}""", item);
        return Relative[name];
    }

    private async Task<int> TimesAsync(Write write) => write.Times(await GetAsync(write.Read)) ?? 0;

    private async Task<JsonNode> GetAsync(string route)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, Named(route)) { Headers = { { "Accept", "application/json" } } };
        using var reply = await _http.SendAsync(request, Cancel);
        return JsonNode.Parse(await reply.Content.ReadAsStringAsync(Cancel))!;
    }

    private async Task<string> DoneAsync(string route, string body, string? key = null)
    {
        var (status, answer) = await PostAsync(route, body, key);
        Assert.True(status < 300, $"{route}: {status} {answer}");
        return answer;
    }

    private async Task<bool> IsReplayAsync(HttpMethod method, string route, string body, string? key = null)
    {
        using var request = new HttpRequestMessage(method, Named(route)) { Content = new StringContent(Named(body)) };
        if (key is not null)
            request.Headers.Add("Idempotency-Key", key);
        using var reply = await _http.SendAsync(request, Cancel);
        Assert.True(reply.IsSuccessStatusCode, $"{key}: {await reply.Content.ReadAsStringAsync(Cancel)}");
        return reply.Headers.TryGetValues("Idempotent-Replayed", out var values) && values.Single() is "true";
    }

    private async Task<(int Status, string Body)> PostAsync(string route, string body, string? key = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, Named(route)) { Content = new StringContent(Named(body)) };
        if (key is not null)
            request.Headers.Add("Idempotency-Key", key);
        using var reply = await _http.SendAsync(request, Cancel);
        return ((int)reply.StatusCode, await reply.Content.ReadAsStringAsync(Cancel));
    }

    private sealed record Write(string Route, string Body, string Read, Func<JsonNode, int?> Times);
}
