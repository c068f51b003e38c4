using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using ActorDist.Cluster.Crdts.Types;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>Checks the documented promises for every CRDT type, on a whole node.</summary>
[Slow]
[Collection<OnRunningNode>]
public sealed class CrdtPromiseSpec(RunningNode node)
{
    /// <summary>Enough elements to fill many parts of a set.</summary>
    private const int Updates = 20;

    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    private readonly string _name = $"{Guid.NewGuid():N}";

    public static TheoryData<string> Types => [.. CrdtTypes.All.Select(type => type.Name)];

    public static TheoryData<string, string, long> LargeUpdates =>
    [
        .. from type in CrdtTypes.All
           from act in type.Acts
           where act is "inc" or "dec"
           from amount in (long[])[long.MaxValue, long.MinValue]
           select (type.Name, act, amount),
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [MemberData(nameof(Types))]
    public async Task The_first_streamed_value_equals_a_read(string type)
    {
        await FillAsync(type);
        var read = await ReadAsync(type);

        var overHttp = await StreamAsync(type).FirstAsync(Cancel);
        var overPbm = await node.PbmAsync($"crdt watch -k {_name}");

        Assert.Equal(read, ValueOf(overHttp.Data));
        Assert.Equal(read, ValueOf(overPbm.GetProperty("data").GetRawText()));
    }

    [Theory]
    [MemberData(nameof(Types))]
    public async Task A_resumed_stream_continues_with_the_next_value(string type)
    {
        await FillAsync(type);
        var seen = await StreamAsync(type).FirstAsync(Cancel);
        using var resumed = await OpenAsync(type, seen.EventId);

        // A flag has no next value, so its deletion is the next message.
        var isFlag = CrdtUpdates.IsFlag(CrdtTypes.Named(type));
        await (isFlag ? DeleteAsync(type) : UpdateAsync(type, Updates + 1));
        var next = await MessagesAsync(resumed, Cancel).FirstAsync(Cancel);

        Assert.Equal(isFlag ? "deleted" : "message", next.EventType);
        if (!isFlag)
            Assert.Equal(await ReadAsync(type), ValueOf(next.Data));
    }

    [Theory]
    [MemberData(nameof(Types))]
    public async Task A_deletion_ends_every_stream_with_an_event(string type)
    {
        await UpdateAsync(type, 1);
        await using var open = StreamAsync(type).GetAsyncEnumerator(Cancel);
        Assert.True(await open.MoveNextAsync());
        var seen = open.Current.EventId;
        using var pbm = await node.StartPbmAsync($"crdt watch -k {_name}");
        await pbm.ReadAsync();

        await DeleteAsync(type);

        Assert.True(await open.MoveNextAsync());
        var deletion = open.Current;
        Assert.Equal(("deleted", $$"""{"name":"{{_name}}","type":"{{type}}","deleted":true}"""), (deletion.EventType, deletion.Data));
        Assert.False(await open.MoveNextAsync());
        Assert.Equal(deletion.Data, (await StreamAsync(type).SingleAsync(Cancel)).Data);
        Assert.Equal(deletion.Data, (await StreamAsync(type, seen).SingleAsync(Cancel)).Data);
        Assert.True(IsDeletion((await pbm.ReadAsync())!.Value));
        Assert.True(IsDeletion(await node.PbmAsync($"crdt watch -k {_name} -t {type}")));
        Assert.True(IsDeletion(await node.PbmAsync($"crdt watch -k {_name} -t {type} --after {seen}")));

        // A browser reconnects with the last ID until it gets a status other than 200.
        using var reconnected = await OpenAsync(type, deletion.EventId);
        Assert.Equal(HttpStatusCode.NoContent, reconnected.StatusCode);

        static bool IsDeletion(JsonElement response) => response.GetProperty("data").GetProperty("deleted").GetBoolean();
    }

    [Theory]
    [MemberData(nameof(Types))]
    public async Task A_watch_waits_for_its_CRDT_without_creating_it(string type)
    {
        using var watch = await OpenAsync(type, after: null);
        await using var messages = MessagesAsync(watch, Cancel).GetAsyncEnumerator(Cancel);
        var showsEmptyValue = CrdtTypes.Named(type).Family == CrdtFamily.Operation;
        if (showsEmptyValue)
            Assert.True(await messages.MoveNextAsync());

        using var missing = await node.Http.GetAsync(Route(type), Cancel);
        Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);

        await UpdateAsync(type, 1);
        Assert.True(await messages.MoveNextAsync());
        Assert.Equal(await ReadAsync(type), ValueOf(messages.Current.Data));
    }

    [Theory]
    [InlineData("op-counter")]
    [InlineData("map")]
    public async Task A_decrement_that_has_no_opposite_is_rejected_with_the_limit(string type)
    {
        var change = CrdtUpdates.Of(CrdtTypes.Named(type), "dec", 1) with { By = long.MinValue };

        using var reply = await node.Http.PostAsJsonAsync(Route(type), change, Json, Cancel);

        Assert.Contains($"at least {-long.MaxValue}", await reply.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(LargeUpdates))]
    public async Task A_counter_adds_up_the_acknowledged_updates_and_rejects_the_rest(string type, string act, long amount)
    {
        var change = CrdtUpdates.Of(CrdtTypes.Named(type), act, 1) with { By = amount };
        await UpdateAsync(type, 1);
        Int128 expected = 1;

        for (var i = 0; i < 4; i++)
        {
            var status = await PostAsync(type, change);
            if (status == HttpStatusCode.NoContent)
                expected += act is "inc" ? amount : -(Int128)amount;
            else
                Assert.InRange((int)status, 400, 499);
        }

        var value = JsonNode.Parse(await ReadAsync(type))!;
        var count = value is JsonObject map ? map.Single().Value! : value;
        Assert.Equal(expected, Int128.Parse(count.ToString(), CultureInfo.InvariantCulture));
    }

    [Fact]
    public async Task A_position_or_number_that_would_wrap_is_rejected()
    {
        foreach (var type in CrdtTypes.All.Where(type => type.Acts[0] is "edit"))
        {
            var route = $"/v1/crdts/{type.Name}/{_name}-{type.Name}";
            (await node.Http.PostAsJsonAsync(route, CrdtUpdates.Numbered(type, 1), Json, Cancel)).EnsureSuccessStatusCode();
            using var edit = await node.Http.PostAsJsonAsync(route, new { act = "edit", index = 1, delete = int.MaxValue }, Cancel);
            Assert.Equal((type.Name, HttpStatusCode.BadRequest), (type.Name, edit.StatusCode));
        }

        foreach (var type in (string[])["max-register", "min-register"])
            Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(type, new CrdtChange("set") { Value = $"{ulong.MaxValue}" }));
    }

    private static string ValueOf(string body) => JsonNode.Parse(body)!["value"]!.ToJsonString();

    private static async IAsyncEnumerable<SseItem<string>> MessagesAsync(
        HttpResponseMessage reply, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(Eventually.Patience);
        var body = await reply.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(timeout.Token);
        await foreach (var message in SseParser.Create(body).EnumerateAsync(timeout.Token))
            yield return message;
    }

    private string Route(string type) => $"/v1/crdts/{type}/{_name}";

    private async Task FillAsync(string type)
    {
        for (var number = 1; number <= Updates; number++)
            await UpdateAsync(type, number);
    }

    private async Task UpdateAsync(string type, int number) =>
        Assert.Equal(HttpStatusCode.NoContent, await PostAsync(type, CrdtUpdates.Numbered(CrdtTypes.Named(type), number)));

    private async Task<HttpStatusCode> PostAsync(string type, CrdtChange change)
    {
        using var reply = await node.Http.PostAsJsonAsync(Route(type), change, Json, Cancel);
        return reply.StatusCode;
    }

    private async Task DeleteAsync(string type)
    {
        using var reply = await node.Http.DeleteAsync(Route(type), Cancel);
        reply.EnsureSuccessStatusCode();
    }

    private async Task<string> ReadAsync(string type) => ValueOf(await node.Http.GetStringAsync(Route(type), Cancel));

    private Task<HttpResponseMessage> OpenAsync(string type, string? after) =>
        node.Http.GetAsync($"{Route(type)}/changes?after={after}", HttpCompletionOption.ResponseHeadersRead, Cancel);

    private async IAsyncEnumerable<SseItem<string>> StreamAsync(string type, string? after = null)
    {
        using var reply = await OpenAsync(type, after);
        await foreach (var message in MessagesAsync(reply, Cancel))
            yield return message;
    }
}
