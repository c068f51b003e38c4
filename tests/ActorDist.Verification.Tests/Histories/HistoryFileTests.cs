using System.IO.Compression;
using System.Text;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Histories.Formats;
using ActorDist.Verification.Models.CasRegister;
using Xunit;

namespace ActorDist.Verification.Tests.Histories;

/// <summary>Reads one history in every supported format and encoding, and checks the errors for invalid files.</summary>
public sealed class HistoryFileTests
{
    private const string Lines = """
        {"process":0,"type":"invoke","f":"write","value":7}
        {"process":0,"type":"ok","f":"write","value":7}
        {"process":1,"type":"invoke","f":"read","value":null}
        {"process":1,"type":"ok","f":"read","value":7}

        """;

    private const string Edn = """
        {:process 0 :type :invoke :f :write :value 7}
        {:process 0 :type :ok :f :write :value 7}
        {:process 1 :type :invoke :f :read :value nil}
        {:process 1 :type :ok :f :read :value 7}
        """;

    private const string Log = """
        INFO [2024-05-01 12:00:00,000] main - jepsen.core Running test
        INFO [2024-05-01 12:00:00,100] jepsen worker 0 - jepsen.util 0 :invoke :write 7
        INFO [2024-05-01 12:00:00,200] jepsen worker 0 - jepsen.util 0 :ok :write 7
        INFO [2024-05-01 12:00:00,300] jepsen worker 1 - jepsen.util 1 :invoke :read nil
        INFO [2024-05-01 12:00:00,400] jepsen worker 1 - jepsen.util 1 :ok :read 7
        """;

    private static readonly string Expected = Written(JsonLinesHistory.Read(new StringReader(Lines)));

    /// <summary>Texts of the same history.</summary>
    public static TheoryData<string> Texts =>
    [
        Lines,
        "\n\n" + Lines.ReplaceLineEndings("\r\n"),
        "[" + Lines.Trim().ReplaceLineEndings(",\n") + "]",
        "[" + Lines.Trim().ReplaceLineEndings(",\n") + ",\n]",
        Lines.Replace(",", ",\n  ", StringComparison.Ordinal),
        "// of yesterday\n" + Lines.Replace("}", "},", StringComparison.Ordinal),
        Lines.Replace("7", "7.0", StringComparison.Ordinal).Replace(":1", ":1.0", StringComparison.Ordinal),
        Lines.Replace("7", "\"7\"", StringComparison.Ordinal),
        Lines.Replace("\"type\":\"ok\"", "\"Type\":\"OK\"", StringComparison.Ordinal).Replace("\"process\":0", "\"process\":\"0\"", StringComparison.Ordinal),
        Edn,
        $"[{Edn}]",
        $"; of yesterday\n({Edn})",
        $"; of yesterday\n({Edn})".ReplaceLineEndings("\r"),
        Edn.Replace("{:", "#jepsen.history.Op{:", StringComparison.Ordinal),
        Log,
        Log.Replace("] ", "]\t", StringComparison.Ordinal).Replace(" :", "\t:", StringComparison.Ordinal),
        Log.Replace("INFO [", "", StringComparison.Ordinal).Replace("] jepsen worker 0 -", "{GMT}\tINFO\t[jepsen worker 0]", StringComparison.Ordinal)
            .Replace("] jepsen worker 1 -", "{GMT}\tINFO\t[jepsen worker 1]", StringComparison.Ordinal).Replace("jepsen.util", "jepsen.util:", StringComparison.Ordinal),
        Log.Replace("jepsen.util", "jepsen.print", StringComparison.Ordinal),
        "0\t:invoke\t:write\t7\n0\t:ok\t:write\t7\n:nemesis\t:info\t:kill\t{\"n1\" #object[dead]}\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t7\n",
    ];

    /// <summary>Ways to write text to a file.</summary>
    public static TheoryData<string> Encodings =>
        ["utf-8", "utf-8 with mark", "utf-16 with mark", "utf-16BE with mark", "utf-32 with mark", "gzip"];

    [Theory]
    [MemberData(nameof(Texts))]
    public void The_format_is_detected_from_the_content(string text) => Assert.Equal(
        Expected, Written(HistoryFile.Read(Encoding.UTF8.GetBytes(text)).Where(each => each.Process != HistoryEvent.Nemesis)));

    [Theory]
    [MemberData(nameof(Texts))]
    public void Compact_reading_gives_the_same_operations(string text) => Assert.Equal(
        Expected, Written(HistoryFile.ReadCompact(Encoding.UTF8.GetBytes(text)).Where(each => each.Process != HistoryEvent.Nemesis)));

    [Theory]
    [InlineData("""{"process":0,"process":1,"type":"ok","f":"read"}""")]
    [InlineData("""{"process":0,"type":"ok","f":"read","value":1,"value":2}""")]
    [InlineData("""{"process":-1,"type":"ok","f":"read"}""")]
    [InlineData("""{"process":0,"type":"ok","f":"read"} 7""")]
    [InlineData("""{"process":0,"type":"ok","f":"read","value":[1""")]
    public void Compact_reading_rejects_damaged_lines(string line) => Assert.StartsWith(
        "Line 5: ", Assert.Throws<FormatException>(() => HistoryFile.ReadCompact(Encoding.UTF8.GetBytes(Lines + line))).Message, StringComparison.Ordinal);

    [Fact]
    public void Compact_reading_shares_only_equal_values()
    {
        string[] values = ["0", "[1,[2,3]]", "[1,[3,2]]", "[1,null]", "[1,0]", "\"0\"", "0.5", "[]", "{\"a\":1}", "{\"a\":2}", "[1,[2,3]]"];
        var lines = values.Select(value => $$"""{"process":0,"type":"ok","f":"read","value":{{value}} }""");
        var events = HistoryFile.ReadCompact(Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        Assert.Equal(values, events.Select(each => each.Value!.ToJsonString()), StringComparer.Ordinal);
        Assert.Same(events[1].Value, events[^1].Value);
    }

    [Fact]
    public void An_error_late_in_an_edn_file_names_its_line() => Assert.StartsWith(
        "Line 401: ",
        Assert.Throws<FormatException>(() => EdnHistory.Read(new StringReader($"[{string.Join('\n', Enumerable.Repeat(Edn, 100))}\n#"))).Message,
        StringComparison.Ordinal);

    [Theory]
    [MemberData(nameof(Encodings))]
    public void A_byte_order_mark_selects_the_encoding(string name)
    {
        foreach (var text in new[] { Lines, Edn, Log })
        {
            var encoding = Encoding.GetEncoding(name is "gzip" ? "utf-8" : name.Split(' ')[0]);
            byte[] contents = [.. name.EndsWith("mark", StringComparison.Ordinal) ? encoding.Preamble : [], .. encoding.GetBytes(text)];
            Assert.Equal(Expected, Written(HistoryFile.Read(name is "gzip" ? Packed(contents) : contents)));
        }
    }

    [Fact]
    public void A_truncated_compressed_file_is_an_error_and_not_a_shorter_history()
    {
        var packed = Packed(Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat(Lines, 1_000))));
        foreach (var length in new[] { packed.Length - 1, packed.Length - 8, packed.Length - 20, packed.Length / 2, 12 })
            Assert.Contains("truncated", Assert.Throws<FormatException>(() => HistoryFile.Read(packed[..length])).Message, StringComparison.Ordinal);
        Assert.Equal(8_000, HistoryFile.Read([.. packed, .. packed]).Count);
    }

    [Theory]
    [InlineData("", "it contains no events")]
    [InlineData("[]", "it contains no events")]
    [InlineData("History of today\n{\"process\":0}", "it contains no events. It starts with 'History of today")]
    [InlineData("```json\n{\"process\":0}\n```", "it contains no events. It starts with '```json")]
    [InlineData("PK\u0003\u0004", "it contains no events. It starts with 'PK")]
    [InlineData("[{\"process\":0,\"type\":\"ok\",\"f\":\"read\"},\n\n{\"process\":0}]", "Line 3: 'type' must be a name")]
    [InlineData("[{\"process\":0,\"type\":\"ok\",\"f\":\"read\"},\n{\"process\":0", "Line 2: ")]
    [InlineData("{\"process\":0,\"process\":0,\"type\":\"ok\",\"f\":\"read\"}", "Line 1: the event has a field twice")]
    public void A_file_that_contains_no_history_is_reported(string text, string expected) => Assert.StartsWith(
        expected, Assert.Throws<FormatException>(() => HistoryFile.Read(Encoding.UTF8.GetBytes(text))).Message, StringComparison.Ordinal);

    [Fact]
    public void Text_in_a_legacy_encoding_is_rejected() => Assert.StartsWith(
        "it is not UTF-8",
        Assert.Throws<FormatException>(() => HistoryFile.Read([.. Encoding.UTF8.GetBytes(Lines), .. "{\"f\":\"caf"u8, 0xE9, .. "\"}"u8])).Message,
        StringComparison.Ordinal);

    /// <summary>Each case damages the last line, whose reply a checker may need to find a violation.</summary>
    [Theory]
    [InlineData("jepsen.util 1 :ok :read 7", "jepsen.ut")]
    [InlineData("jepsen.util 1 :ok :read 7", "")]
    [InlineData("- jepsen.util 1 :ok :read 7", "")]
    [InlineData("jepsen.util 1 :ok", "jep\u0001en.util 1 :ok")]
    [InlineData("1 :ok", "1")]
    [InlineData("1 :ok :read 7", "1")]
    [InlineData("1 :ok :read 7", "")]
    [InlineData("1 :ok :read 7", "1 :ok :read")]
    [InlineData("1 :ok :read 7", "1 :ok :read [7")]
    [InlineData("1 :ok :read 7", "1 :ok :read 7 #%")]
    [InlineData("1 :ok :read 7", "1 :0k :read 7")]
    [InlineData("1 :ok :read 7", "l :ok :read 7")]
    [InlineData("jepsen.util 1 :ok :read 7", "\0\0\0\0\0\0\0")]
    public void Damaged_lines_of_a_log_are_counted_and_named(string part, string damaged)
    {
        var last = Log.LastIndexOf(part, StringComparison.Ordinal);
        var log = string.Concat(Log.AsSpan(0, last), damaged, Log.AsSpan(last + part.Length));
        var once = Assert.Throws<FormatException>(() => HistoryFile.Read(Encoding.UTF8.GetBytes(log))).Message;
        Assert.StartsWith("1 damaged line, so the history cannot be checked. Line 5: ", once, StringComparison.Ordinal);
        var often = Assert.Throws<FormatException>(() => HistoryFile.Read(Encoding.UTF8.GetBytes(string.Join('\n', Enumerable.Repeat(log, 7))))).Message;
        Assert.StartsWith("7 damaged lines, so the history cannot be checked. Line 5: ", often, StringComparison.Ordinal);
        Assert.EndsWith("; and 2 more", often, StringComparison.Ordinal);
    }

    [Fact]
    public void Values_and_errors_of_a_log_are_told_apart()
    {
        const string Text = "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t\"0\"\n0\t:invoke\t:cas\t[1 2]\n0\t:fail\t:cas\t[1 2]\t:not-found\n"
            + "0\t:invoke\t:write\t3\n0\t:info\t:write\t3\tjava.net.SocketTimeoutException: Read timed out\n";
        var events = JepsenLog.Read(new StringReader(Text));
        Assert.Equal("0", events[1].Value!.GetValue<string>());
        Assert.Equal(("[1,2]", "not-found"), (events[3].Value!.ToJsonString(), events[3].Error!.GetValue<string>()));
        Assert.Equal(3, events[5].Value!.GetValue<long>());
        Assert.EndsWith("Read timed out", events[5].Error!.GetValue<string>(), StringComparison.Ordinal);
    }

    private static byte[] Packed(byte[] contents)
    {
        using var packed = new MemoryStream();
        using (var pack = new GZipStream(packed, CompressionLevel.Fastest))
            pack.Write(contents);
        return packed.ToArray();
    }

    private static string Written(IEnumerable<HistoryEvent> events) => string.Join(
        '\n', EventHistory.ToOperations([.. events], new CasRegisterCodec(FailedCas.NeverHappened, NilRead.Observation)));
}
