using System.Collections;
using ActorDist.Node.Configuration;
using Akka.Configuration;
using Xunit;

namespace ActorDist.Node.Tests.Configuration;

public sealed class HoconSyntaxTests : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("actordist { log.level = debug }\n}\nactordist.token-file = tokens", "line 2, column 1: unmatched '}'")]
    [InlineData("{ actordist.log.level = debug }\r\nactordist.token-file = tokens", "line 2, column 1: text follows")]
    [InlineData("\nactordist {\n log.level = debug", "line 2, column 11: this '{' has no closing")]
    [InlineData("actordist.http.token = \"s3cret\nactordist.log.level = debug", "line 1, column 24: this string has no closing")]
    [InlineData("actordist.http.token \"s3cret\"\nport = 1", "line 1, column 1: expected '='")]
    [InlineData("actordist.http.token = s3cret!", "line 1, column 30: unexpected character")]
    [InlineData("actordist.http { token = }", "expected a value")]
    [InlineData("actordist.log.level =\nactordist.http.token = s3cret", "line 1, column 21: expected a value")]
    [InlineData("actordist.log.level = # later\n\nactordist.http { token = s3cret }", "line 1, column 21: expected a value")]
    [InlineData("actordist.log.level:\r\n\"actordist\".http.token: s3cret", "line 1, column 20: expected a value")]
    [InlineData("actordist.log {\n  level =\n}", "line 2, column 9: expected a value")]
    [InlineData("actordist.log.level =\n\n", "line 1, column 21: expected a value")]
    [InlineData("actordist.node.public-url =\n  http://a", "line 2, column 7: unexpected character")]
    [InlineData("actordist.node.data = \u201Cdata\u201D", "typographic quotes")]
    [InlineData("actordist.node.data = \"C:\\data\"", "backslash")]
    [InlineData("include \"other.conf\"", "include is not supported")]
    [InlineData("\"actordist.token-file\" = tokens", "no setting \"actordist.token-file\"")]
    [InlineData("akka.cluster.seed-nodes = \"n1:4053\"", "seed-nodes must be a list")]
    [InlineData("actordist.token-file = [tokens]", "token-file must be a single value")]
    [InlineData("actordist.token-file {}", "token-file must be a single value")]
    [InlineData("actordist.tls = on", "actordist.tls must be a section")]
    public void Should_reject_a_malformed_file_without_showing_secrets(string text, string expected)
    {
        var error = Assert.Throws<SettingException>(() => Load(text)).Message;
        Assert.Contains(expected, error, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"actordist": {"log": {"files": 2}, "http": {"token": "a}b"}}}""", "a}b")]
    [InlineData("actordist { log { files = 2 }, http.token = a } #", "a")]
    [InlineData("actordist.http =\n{ token =\n  a }", "a")]
    [InlineData("# not ${HOME} }\nactordist.http.token = \"${a}\" // }", "${a}")]
    [InlineData("# comment\ractordist.http.token = \"\"\"a\"b\"\"\"\n", "a\"b")]
    public void Should_read_valid_forms(string text, string token) => Assert.Equal(token, Load(text).GetString("actordist.http.token"));

    [Theory]
    [InlineData("abc#def")]
    [InlineData("abc//def")]
    [InlineData("abc}def")]
    public void An_override_that_hocon_would_truncate_is_rejected(string value) =>
        Assert.Throws<SettingException>(() => Load("", $"actordist.http.token={value}"));

    [Fact]
    [FullTier]
    public void Should_read_to_the_end_or_fail_after_random_typos()
    {
        const string Typos = "{}[]\",=:#/\\$. \n";
        const string Valid = "actordist {\n  http { token = \"a b\", port = 1 }\n}\nakka.cluster.roles = [a, \"b\"] # c\n";
        var (random, accepted) = (new Random(1), 0);
        for (var round = 0; round < 150; round++)
        {
            var text = Valid.Remove(random.Next(Valid.Length), random.Next(2));
            text = text.Insert(random.Next(text.Length), $"{Typos[random.Next(Typos.Length)]}");
            var error = Record.Exception(() => Assert.Equal(77, Load(text + "\nactordist.log.files = 77").GetInt("actordist.log.files")));
            Assert.True(error is null or SettingException, $"{text}\n{error}");
            accepted += error is null ? 1 : 0;
        }

        Assert.InRange(accepted, 5, 145);
    }

    private Config Load(string text, params string[] overrides)
    {
        File.WriteAllText(_folder["node.conf"], text);
        var options = new NodeOptions { Config = _folder["node.conf"], Overrides = overrides };
        return HoconLayers.Load(Path.Combine(AppContext.BaseDirectory, "hocon"), options, new Hashtable());
    }
}
