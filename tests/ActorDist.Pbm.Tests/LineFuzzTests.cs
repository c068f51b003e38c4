using ActorDist.Pbm.CommandLine;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class LineFuzzTests
{
    private static readonly string[] Pieces =
        ["-v", "-k", "--json", "--timeout", "--watch", "--", "a", "é", "😀", "1", " ", " ", .. "\t'\"\\=#;:.{}[]$".Select(c => $"{c}")];

    [Theory]
    [InlineData("\"C:\\temp\\new\"", @"C:\temp\new")]
    [InlineData("\"{\\\"a\\\":\\\"b\\nc\\\"}\"", """{"a":"b\nc"}""")]
    [InlineData("\"a\\\\b\\$\"", @"a\b$")]
    public void A_backslash_in_double_quotes_is_kept_as_in_a_shell(string line, string word) =>
        Assert.Equal(word, Assert.Single(Words.Split(line)));

    [Theory]
    [InlineData("-v {\"host\":\"db\"}", 5)]
    [InlineData("-v [1,\"a\"]", 7)]
    [InlineData("-t \"put k {\"a\":1}\"", 12)]
    [InlineData("-v \\", 4)]
    [InlineData("-v it's", 6)]
    public void A_line_that_would_lose_text_is_rejected_with_its_column(string line, int column) =>
        Assert.StartsWith($"column {column}:", Assert.Throws<UsageException>(() => Words.Split(line)).Message, StringComparison.Ordinal);

    [Fact]
    public void Any_value_reaches_the_node_in_every_kind_of_quoting()
    {
        var random = new Random(1);
        for (var i = 0; i < 3000; i++)
        {
            var (key, value) = (Noise(random), Noise(random));
            var line = $"register put -k={Quote(key, random)} -v{" ="[i % 2]}{Quote(value, random)}";
            Assert.Equal(
                ["register", "put", "-k", key, "-v", value],
                Invocation.ParseLine(line).For(OfferedPalettes.Client).Words,
                StringComparer.Ordinal);
        }
    }

    [Fact]
    public void A_random_line_is_parsed_or_is_a_usage_error()
    {
        var random = new Random(2);
        for (var i = 0; i < 4000; i++)
        {
            var line = (i % 2 == 0 ? "register put " : "") + Noise(random);
            var error = Record.Exception(() => Invocation.ParseLine(line).For(OfferedPalettes.Client));
            Assert.True(error is null or UsageException, $"{line}: {error}");
        }
    }

    private static string Noise(Random random) => string.Concat(random.GetItems(Pieces, random.Next(1, 8)));

    private static string Quote(string word, Random random) => random.Next(3) switch
    {
        0 => Words.Quote(word),
        1 => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'",
        _ => $"\"{word.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"",
    };
}
