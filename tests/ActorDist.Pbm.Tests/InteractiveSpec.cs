using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Interactive;
using ActorDist.Pbm.Protocol;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class InteractiveSpec
{
    private static readonly Completion Completion = new(
    [
        new PbmFrames.Palette("cluster", "", [
            new PbmFrames.Command("leave", "", Streaming: true, [
                new PbmFrames.Argument("address", "", ["-a", "-A"], Mandatory: false, Multiple: false, Flag: false, ["x:1", "y:2"]),
                new PbmFrames.Argument("wait", "", ["--wait"], Mandatory: false, Multiple: false, Flag: true, []),
            ]),
            new PbmFrames.Command("leader", "", Streaming: false, []),
        ]),
        new PbmFrames.Palette("phi", "", [new PbmFrames.Command("show", "", Streaming: false, [])]),
    ]);

    [Theory]
    [InlineData("", "cluster exit help phi")]
    [InlineData("cl", "cluster")]
    [InlineData("cluster ", "leader leave")]
    [InlineData("cluster leav", "leave")]
    [InlineData("help ", "cluster phi")]
    [InlineData("help cluster l", "leader leave")]
    [InlineData("cluster leave -", "--all --help --json --outcomes --timeout --wait --watch -a")]
    [InlineData("cluster leave -a ", "x:1 y:2")]
    [InlineData("cluster leave -A x:1 -", "--all --help --json --outcomes --timeout --wait --watch")]
    [InlineData("nope ", "")]
    [InlineData("cluster nope -", "")]
    public void Tab_completes_the_words_that_are_valid_at_the_cursor(string line, string expected) =>
        Assert.Equal(expected, string.Join(' ', Completion.Complete(line).Candidates));

    [Theory]
    [InlineData("register get -k ", "blue moon order-1 order-2", "register:")]
    [InlineData("register get -k ord", "order-1 order-2", "register:ord")]
    [InlineData("register get --key=ord", "order-1 order-2", "register:ord")]
    [InlineData("register get -k blue\\ m", @"blue\ moon", "register:blue m")]
    [InlineData("register get -k 'blue m", @"blue\ moon", "register:blue m")]
    [InlineData("autoscale execute -g acme/web -p ", "up", "policy:acme/web:")]
    [InlineData("fault isolate -n n1,n", "n1,n1 n1,n2", "node:n")]
    [InlineData("recipe lock acquire -k ", "", "lock:")]
    public void Tab_offers_names_that_exist(string line, string expected, string asked)
    {
        var questions = new List<string>();
        var completion = new Completion(OfferedPalettes.Client, (kind, begins) =>
        {
            questions.Add($"{kind}:{begins}");
            string[] names = kind switch { "register" => ["blue moon", "order-1", "order-2"], "policy:acme/web" => ["up"], "node" => ["n1", "n2"], _ => [] };
            return [.. names.Where(name => name.StartsWith(begins, StringComparison.Ordinal))];
        });
        Assert.Equal(expected.Replace("blue moon", @"blue\ moon", StringComparison.Ordinal), string.Join(' ', completion.Complete(line).Candidates));
        Assert.Equal([asked], questions, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("cluster leave ", "[-a <address>] [--wait]")]
    [InlineData("cluster leave -a ", "<address>")]
    [InlineData("cluster leave -a x:1 ", "[--wait]")]
    [InlineData("cluster leave", "")]
    [InlineData("cluster ", "")]
    public void The_hint_shows_the_unused_switches(string line, string expected) => Assert.Equal(expected, Completion.Hint(line));

    [Theory]
    [InlineData("a  b\tc", new[] { "a", "b", "c" })]
    [InlineData("-c '' \"x y\" a\\ b", new[] { "-c", "", "x y", "a b" })]
    [InlineData("'a\\b' \"a\\\"b\"", new[] { "a\\b", "a\"b" })]
    [InlineData("   ", new string[0])]
    public void Lines_split_as_in_a_shell(string line, string[] words) => Assert.Equal(words, Words.Split(line), StringComparer.Ordinal);

    [Fact]
    public void An_open_quote_is_refused() => Assert.Contains("not closed", Assert.Throws<UsageException>(() => Words.Split("a 'b")).Message, StringComparison.Ordinal);

    [Fact]
    public void Key_presses_edit_the_line_move_the_cursor_and_recall_history()
    {
        var line = new EditedLine(["first", "second"]);
        Type(line, "cluster show");
        Press(line, ConsoleKey.W, control: true);
        Assert.Equal("cluster ", line.Text);
        Press(line, ConsoleKey.Home);
        Type(line, "x");
        Press(line, ConsoleKey.Delete);
        Assert.Equal("xluster ", line.Text);
        Press(line, ConsoleKey.Backspace);
        Press(line, ConsoleKey.K, control: true);
        Assert.Equal(("", 0), (line.Text, line.Cursor));
        Type(line, "draft");
        Press(line, ConsoleKey.UpArrow);
        Press(line, ConsoleKey.UpArrow);
        Press(line, ConsoleKey.UpArrow);
        Assert.Equal("first", line.Text);
        Press(line, ConsoleKey.DownArrow);
        Press(line, ConsoleKey.DownArrow);
        Press(line, ConsoleKey.DownArrow);
        Assert.Equal(("draft", 5), (line.Text, line.Cursor));
    }

    [Fact]
    [System.Runtime.Versioning.UnsupportedOSPlatform("windows")]
    public void A_new_history_file_is_private_and_an_old_one_becomes_so()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no file modes.");
        const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using var folder = new TemporaryDirectory();
        var path = folder["history"];

        History.Load(path).Add("register put -k password -v secret");
        Assert.Equal(Private, File.GetUnixFileMode(path));

        File.SetUnixFileMode(path, Private | UnixFileMode.OtherRead);
        Assert.Single(History.Load(path).Lines);
        Assert.Equal(Private, File.GetUnixFileMode(path));
    }

    [Fact]
    public void The_history_file_is_bounded_and_omits_tokens()
    {
        var path = Path.GetTempFileName();
        try
        {
            var history = History.Load(path);
            history.Add("cluster show --token abc");
            for (var i = 0; i < 1005; i++)
                history.Add($"line {i}");
            history.Add("line 1004");
            var loaded = History.Load(path);
            Assert.Equal(1000, loaded.Lines.Count);
            Assert.Equal("line 5", loaded.Lines[0]);
            Assert.Equal("line 1004", loaded.Lines[^1]);
        }
        finally
        {
            File.Delete(path);
        }
    }

    [Theory]
    [InlineData("127.0.0.1:9110", "127.0.0.1", 9110)]
    [InlineData("[::1]:9110", "::1", 9110)]
    [InlineData("node-1:1", "node-1", 1)]
    public void Addresses_parse(string text, string host, int port)
    {
        Assert.True(NodeAddress.TryParse(text, out var address));
        Assert.Equal((host, port, text), (address.Host, address.Port, address.ToString()));
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData(":9110")]
    [InlineData("h:0")]
    [InlineData("h:65536")]
    [InlineData("h:x")]
    public void Invalid_addresses_are_not_parsed(string text) => Assert.False(NodeAddress.TryParse(text, out _));

    private static void Type(EditedLine line, string text)
    {
        foreach (var c in text)
            line.Apply(new ConsoleKeyInfo(c, ConsoleKey.None, shift: false, alt: false, control: false));
    }

    private static void Press(EditedLine line, ConsoleKey key, bool control = false) =>
        line.Apply(new ConsoleKeyInfo('\0', key, shift: false, alt: false, control: control));
}
