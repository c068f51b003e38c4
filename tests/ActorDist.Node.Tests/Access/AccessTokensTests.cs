using ActorDist.Node.Configuration;
using Xunit;

namespace ActorDist.Node.Tests.Access;

public sealed class AccessTokensTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-tests-").FullName;

    private string File => Path.Combine(_folder, "tokens");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_token_can_be_rotated_without_locking_clients_out()
    {
        var time = new ManualTime();
        System.IO.File.WriteAllText(File, "\uFEFF# of the operators\r\nold\r\n\r\n");
        var tokens = AccessTokens.Open("", File, time);
        Assert.True(tokens.Accept("old"));
        Assert.False(tokens.Accept("new"));

        System.IO.File.WriteAllText(File, "new\nold\n");
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.True(tokens.Accept("old") && tokens.Accept("new"));
        Assert.Equal("new", tokens.Own);

        // An empty file, as during a rewrite, neither grants nor revokes access.
        System.IO.File.WriteAllText(File, "");
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.True(tokens.Accept("new"));
        Assert.False(tokens.Accept(""));

        System.IO.File.WriteAllText(File, "new\n");
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.False(tokens.Accept("old"));
    }

    [Fact]
    public void The_configured_token_is_accepted_together_with_those_in_the_file()
    {
        System.IO.File.WriteAllText(File, "other");
        var tokens = AccessTokens.Open("fixed", File, TimeProvider.System);
        Assert.True(tokens.Accept("fixed") && tokens.Accept("other"));
        Assert.False(tokens.Accept(shown: null));
        Assert.True(AccessTokens.Of("").Accept(shown: null));
    }

    [Fact]
    public void Should_refuse_a_file_without_a_token()
    {
        Assert.Contains("token-file", Assert.Throws<SettingException>(() => AccessTokens.Open("", File, TimeProvider.System)).Message, StringComparison.Ordinal);
        System.IO.File.WriteAllText(File, "# none\n");
        Assert.Contains("no token", Assert.Throws<SettingException>(() => AccessTokens.Open("", File, TimeProvider.System)).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("# old\n", 1)]
    [InlineData("", 2)]
    [InlineData(null, 2)]
    public void Should_revoke_the_last_token_and_stay_closed(string? content, int reloads)
    {
        var time = new ManualTime();
        System.IO.File.WriteAllText(File, "old");
        var tokens = AccessTokens.Open("", File, time);
        System.IO.File.Delete(File);
        if (content is not null)
            System.IO.File.WriteAllText(File, content);
        for (var i = 0; i < reloads; i++)
        {
            Assert.True(tokens.Accept("old"));
            time.Advance(TimeSpan.FromSeconds(6));
        }

        Assert.All(["old", "# old", "", null], shown => Assert.False(tokens.Accept(shown)));
        System.IO.File.WriteAllText(File, "new");
        time.Advance(TimeSpan.FromSeconds(6));
        Assert.True(tokens.Accept("new"));
    }
}
