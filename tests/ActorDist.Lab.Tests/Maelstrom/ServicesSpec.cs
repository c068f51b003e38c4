using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Services;
using ActorDist.NodeVerification.Simulation;
using Xunit;

namespace ActorDist.Lab.Tests.Maelstrom;

/// <summary>The services that nodes can use. Each gives exactly the consistency that its name states.</summary>
public sealed class ServicesSpec
{
    private readonly IReadOnlyDictionary<string, IService> _services = AllServices.Create(new SeededRandom(1, 0));

    [Fact]
    public void Should_read_write_and_swap()
    {
        Assert.Equal("error 20", Ask("lin-kv", """{"type": "read", "key": "x"}"""));
        Assert.Equal("error 20", Ask("lin-kv", """{"type": "cas", "key": "x", "from": null, "to": 1}"""));
        Assert.Equal("cas_ok", Ask("lin-kv", """{"type": "cas", "key": "x", "from": 0, "to": [1, {"a": 2}], "create_if_not_exists": true}"""));
        Assert.Equal("""read_ok [1,{"a":2}]""", Ask("lin-kv", """{"type": "read", "key": "x"}"""));
        Assert.Equal("error 22", Ask("lin-kv", """{"type": "cas", "key": "x", "from": 1, "to": 2}"""));
        Assert.Equal("cas_ok", Ask("lin-kv", """{"type": "cas", "key": "x", "from": [1, {"a": 2}], "to": 2}"""));
        Assert.Equal("write_ok", Ask("lin-kv", """{"type": "write", "key": ["a", 1], "value": null}"""));
        Assert.Equal("read_ok null", Ask("lin-kv", """{"type": "read", "key": ["a", 1]}"""));
        Assert.Equal("error 10", Ask("lin-kv", """{"type": "delete", "key": "x"}"""));
        Assert.Equal("error 12", Ask("lin-kv", """{"type": "read"}"""));
    }

    [Fact]
    public void The_sequential_store_serves_stale_reads_but_never_goes_back()
    {
        var (stale, seen) = (0, -1L);
        for (var value = 0; value < 500; value++)
        {
            Ask("seq-kv", $$"""{"type": "write", "key": "x", "value": {{value}}}""", "writer");
            Assert.Equal($"read_ok {value}", Ask("seq-kv", """{"type": "read", "key": "x"}""", "writer"));
            var answer = Ask("seq-kv", """{"type": "read", "key": "x"}""", "reader");
            var read = answer is "error 20" ? -1 : long.Parse(answer["read_ok ".Length..], System.Globalization.CultureInfo.InvariantCulture);
            Assert.InRange(read, seen, value);
            seen = read;
            stale += read < value ? 1 : 0;
        }

        Assert.InRange(stale, 100, 499);
    }

    [Fact]
    public void The_last_write_wins_store_can_lose_writes()
    {
        var lost = 0;
        for (var key = 0; key < 200; key++)
        {
            Ask("lww-kv", $$"""{"type": "write", "key": {{key}}, "value": 1}""", "one");
            lost += Ask("lww-kv", $$"""{"type": "read", "key": {{key}}}""", "one") is "read_ok 1" ? 0 : 1;
        }

        Assert.InRange(lost, 50, 190);
        for (var turn = 0; turn < 200; turn++)
            Ask("lww-kv", """{"type": "read", "key": 0}""", "one");
        Assert.Equal("read_ok 1", Ask("lww-kv", """{"type": "read", "key": 0}""", "other"));
    }

    [Fact]
    public void Should_give_every_timestamp_once() =>
        Assert.Equal(["ts_ok 0", "ts_ok 1", "ts_ok 2", "error 10"], [Ts(), Ts(), Ts(), Ask("lin-tso", """{"type": "read"}""")]);

    private string Ts() => Ask("lin-tso", """{"type": "ts"}""");

    private string Ask(string service, string request, string client = "n1")
    {
        var answer = _services[service].Handle(client, (JsonObject)JsonNode.Parse(request)!);
        return answer["type"]!.ToString() switch
        {
            "error" => $"error {answer["code"]}",
            "read_ok" => $"read_ok {answer["value"]?.ToJsonString() ?? "null"}",
            "ts_ok" => $"ts_ok {answer["ts"]}",
            var type => type,
        };
    }
}
