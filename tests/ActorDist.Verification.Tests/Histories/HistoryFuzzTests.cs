using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Histories.Formats;
using Xunit;

namespace ActorDist.Verification.Tests.Histories;

public sealed class HistoryFuzzTests
{
    private static readonly string[] Damage =
        [@"\ud800", "e999", "#_", "//", "nil", "null", "\"a\":1,", "", .. "{}[]()\"\\:;,#\n\0 -.7".Select(c => $"{c}")];

    [Theory]
    [InlineData("lines")]
    [InlineData("array")]
    [InlineData("edn")]
    [InlineData("log")]
    public void Random_histories_survive_the_round_trip(string format)
    {
        for (var seed = 0; seed < 100; seed++)
        {
            var events = Events(new Random(seed));
            var file = Encoding.UTF8.GetBytes(Write(events, format));
            Assert.Equal(Json(events), Json(HistoryFile.Read(file)));
            Assert.Equal(Json(events), Json(HistoryFile.ReadCompact(file)));
        }
    }

    [Theory]
    [InlineData("lines")]
    [InlineData("array")]
    [InlineData("edn")]
    [InlineData("log")]
    public void Both_readers_reject_a_damaged_history_or_return_the_same_usable_events(string format)
    {
        for (var seed = 0; seed < 1000; seed++)
        {
            var random = new Random(seed);
            var text = Write(Events(random), format);
            var at = random.Next(text.Length - 2);
            text = text.Remove(at, random.Next(3)).Insert(at, Damage[random.Next(Damage.Length)]);
            var file = Encoding.UTF8.GetBytes(text);
            var error = Record.Exception(
                () => Assert.Equal(Outcome(() => HistoryFile.Read(file)), Outcome(() => HistoryFile.ReadCompact(file))));
            Assert.True(error is null, $"seed {seed}: {text}\n{error}");
        }
    }

    [Theory]
    [InlineData("#tag ", "")]
    [InlineData("#_", " 1")]
    public void Chains_of_edn_prefixes_count_as_nesting(string before, string after) => Assert.Throws<FormatException>(
        () => EdnValue($"{string.Concat(Enumerable.Repeat(before, 100))} 1{string.Concat(Enumerable.Repeat(after, 100))}"));

    [Fact]
    public void Large_edn_integers_are_not_rounded() => Assert.Equal("18446744073709551617", EdnValue("18446744073709551617N"));

    private static string EdnValue(string value) =>
        HistoryFile.Read(Encoding.UTF8.GetBytes($"{{:process 0 :type :ok :f :read :value {value}}}"))[0].Value!.ToJsonString();

    private static string? Outcome(Func<IReadOnlyList<HistoryEvent>> read)
    {
        try
        {
            var events = read();

            // JSON nodes are decoded on first use, which is when a checker would crash.
            Assert.All(events, each => Assert.NotEmpty(Edn(each.Value)));
            return Json(events);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static HistoryEvent[] Events(Random random) => [.. Enumerable.Range(0, 3).Select(i =>
        new HistoryEvent(i, Time: null, random.Next(9), (EventType)random.Next(4), "write", Key: null, Value(random, 2), Error: null))];

    private static JsonNode? Value(Random random, int depth) => random.Next(depth == 0 ? 4 : 6) switch
    {
        0 => null,
        1 => JsonValue.Create(random.NextInt64(long.MinValue, long.MaxValue) >> random.Next(64)),
        2 => JsonValue.Create(random.Next(2) == 0),
        3 => JsonValue.Create(random.GetString("a é;\"\\\n\t\b\f{]#", random.Next(6))),
        4 => new JsonArray(Value(random, depth - 1), Value(random, depth - 1)),
        _ => new JsonObject { ["a"] = Value(random, depth - 1), [random.GetString("Ab", 1)] = Value(random, depth - 1) },
    };

    private static string Write(HistoryEvent[] events, string format) => format switch
    {
        "lines" => Json(events),
        "array" => $"[{Json(events).TrimEnd().Replace("\n", ",\n", StringComparison.Ordinal)}]",
        "edn" => string.Concat(events.Select(e => $"{{:process {e.Process}, :type :{Type(e)}, :f :write, :value {Edn(e.Value)}}}\n")),
        _ => string.Concat(events.Select(e => $"{e.Process}\t:{Type(e)}\t:write\t{Edn(e.Value)}\n")),
    };

    private static string Type(HistoryEvent each) => each.Type.ToString().ToLowerInvariant();

    private static string Edn(JsonNode? value) => value switch
    {
        null => "nil",
        JsonArray list => $"[{string.Join(' ', list.Select(Edn))}]",
        JsonObject map => $"{{{string.Join(", ", map.Select(field => $":{field.Key} {Edn(field.Value)}"))}}}",
        _ => value.ToJsonString(),
    };

    private static string Json(IEnumerable<HistoryEvent> events)
    {
        using var stream = new MemoryStream();
        JsonLinesHistory.Write(stream, events);
        return Encoding.UTF8.GetString(stream.ToArray());
    }
}
