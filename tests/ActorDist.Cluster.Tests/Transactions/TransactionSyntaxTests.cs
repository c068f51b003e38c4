using System.Text;
using System.Text.Json;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

public sealed class TransactionSyntaxTests
{
    private static readonly string[] Symbols = ["=", "!=", "<", "<=", ">", ">="];

    private static readonly string[] Pieces =
        ["put ", "get ", "incr ", " version ", " exists", "a", "7", "é", "😀", " ", " ", "\n", .. ";'\"\\=!<>{}[]:,-".Select(c => $"{c}")];

    [Theory]
    [InlineData("""put cfg {"host":"db"}""", """{"host":"db"}""")]
    [InlineData("""put é {"a": "é; delete b", "c": [1, 2]}; put b ["x y"]""", """{"a": "é; delete b", "c": [1, 2]}|["x y"]""")]
    [InlineData("put a it's; put b that's", "it's|that's")]
    [InlineData("""put a [draft]; put b C:\tmp; put c ''; put d [1]x""", @"[draft]|C:\tmp||[1]x")]
    public void Values_are_stored_as_typed(string text, string values) =>
        Assert.Equal(values, string.Join('|', TransactionText.Steps(text).Select(step => Text(step.Value))));

    [Theory]
    [InlineData("put a 'it''s'", 11)]
    [InlineData("put a \"{\"b\":1}\"", 10)]
    [InlineData("put a x=\"1; delete b\"", 7)]
    [InlineData("get a; put b 'c", 14)]
    [InlineData("get a; incr b 1,000", 8)]
    [InlineData("put a\ndelete b", 1)]
    public void Ambiguous_steps_are_rejected_with_their_position(string text, int column) => Assert.StartsWith(
        $"line 1, column {column}:", Assert.Throws<FormatException>(() => TransactionText.Steps(text)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("a=>5")]
    [InlineData("a<>b")]
    [InlineData("a!==b")]
    [InlineData("a >")]
    [InlineData("a version -1")]
    [InlineData("a = 1 and b = 2")]
    public void Unknown_comparisons_are_rejected(string text) => Assert.Throws<FormatException>(() => TransactionText.Conditions(text));

    [Theory]
    [InlineData("YQ== exists", "YQ==")]
    [InlineData("a=b = c", "a=b")]
    [InlineData("a!b=c", "a!b")]
    [InlineData("a='b = c'", "a")]
    [InlineData("a=[1, \"b c\"]", "a")]
    [InlineData("a=1\nversion = 3", "a|version")]
    public void The_key_of_a_condition_is_found(string text, string keys) =>
        Assert.Equal(keys, string.Join('|', TransactionText.Conditions(text).Select(condition => condition.Key)));

    [Theory]
    [InlineData("k!=closed", "open", true)]
    [InlineData("k != closed", "closed", false)]
    [InlineData("k!= closed", null, true)]
    [InlineData("k==a", "a", true)]
    [InlineData("k=", "", true)]
    [InlineData("k=", null, false)]
    [InlineData("k = 1", "1.0", false)]
    [InlineData("k>9", "10", true)]
    [InlineData("k>=0", "-0.0", true)]
    [InlineData("k<1", null, true)]
    [InlineData("k>9", "10\n", null)]
    [InlineData("k < 2026-02-01", "2026-01-31", true)]
    [InlineData("k < z", null, false)]
    [InlineData("k version>=7", "a", true)]
    [InlineData("k version > 0", null, false)]
    public void Conditions_evaluate_correctly(string text, string? stored, bool? expected) => Assert.Equal(expected, Holds(text, stored));

    [Fact]
    public void Numbers_are_ordered_by_value()
    {
        decimal[] numbers = [long.MinValue, -10, -9.5m, -9.45m, -0.1m, 0, 0.05m, 0.5m, 0.50m, 9, 10, 100, long.MaxValue - 1, long.MaxValue];
        foreach (var (a, b) in numbers.SelectMany(a => numbers.Select(b => (a, b))))
        {
            Assert.Equal(
                [a < b, a <= b, a > b, a >= b],
                Symbols[2..].Select(op => Holds(FormattableString.Invariant($"k{op}{b}"), FormattableString.Invariant($"{a}"))));
        }
    }

    [Fact]
    public void The_operator_is_part_of_the_fingerprint_and_equality_keeps_its_stored_form()
    {
        var forms = Symbols.Select(op => new TransactionRequest(TransactionText.Conditions($"k{op}v"), [], []))
            .Select(request => Convert.ToHexString(TransactionAnswerEncoding.Encode(request))).ToList();
        Assert.Distinct(forms, StringComparer.Ordinal);
        Assert.Equal("0A060A016B1A0176", forms[0]);
    }

    [Fact]
    public void Any_key_and_value_survive_quoting_and_json_needs_none()
    {
        var random = new Random(1);
        for (var i = 0; i < 2000; i++)
        {
            var (key, value, op, gap) = (Noise(random), Noise(random), random.Next(Symbols.Length), new string(' ', random.Next(2)));
            var json = JsonSerializer.Serialize(new { key, list = new[] { value } });
            var steps = TransactionText.Steps($"put {Quote(key)} {Quote(value)}{gap}{";\n\r"[i % 3]}append j {json}");
            Assert.Equal([(key, value), ("j", json)], steps.Select(step => (step.Key, Text(step.Value))));
            var condition = Assert.Single(TransactionText.Conditions($"{Quote(key)}{gap}{Symbols[op]}{gap}{Quote(value)}"));
            Assert.Equal((key, op, value), (condition.Key, (int)condition.Operator, Text(condition.Value!.Value)));
        }
    }

    [Fact]
    public void Random_text_is_kept_as_typed_or_rejected_with_a_position()
    {
        var (random, accepted) = (new Random(2), 0);
        for (var i = 0; i < 4000; i++)
        {
            var typed = "x[{"[i % 3] + Noise(random);
            try
            {
                string[] values = i % 2 == 0
                    ? [.. TransactionText.Steps($"put k {typed}").Select(step => Text(step.Value))]
                    : [.. TransactionText.Conditions($"k = {typed}").Select(condition => Text(condition.Value ?? default))];
                Assert.StartsWith(values[0], typed, StringComparison.Ordinal);
                Assert.Equal(values.Length > 1, typed[values[0].Length..].Trim(' ', '\n', ';').Length > 0);
                accepted++;
            }
            catch (FormatException e)
            {
                Assert.StartsWith("line ", e.Message, StringComparison.Ordinal);
            }
        }

        Assert.InRange(accepted, 500, 3500);
    }

    private static bool? Holds(string text, string? stored)
    {
        var condition = Assert.Single(TransactionText.Conditions(text));
        Assert.Equal("k", condition.Key);
        return Comparisons.Holds(condition, new Snapshot(7, stored is not null, Encoding.UTF8.GetBytes(stored ?? "")));
    }

    private static string Noise(Random random) => string.Concat(random.GetItems(Pieces, random.Next(8)));

    private static string Quote(string text) => $"'{text.Replace("'", "'\"'\"'", StringComparison.Ordinal)}'";

    private static string Text(ReadOnlyMemory<byte> bytes) => Encoding.UTF8.GetString(bytes.Span);
}
