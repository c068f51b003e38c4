using ActorDist.Pbm.CommandLine;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class EnvironmentTokenTests : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("new\nold\n")]
    [InlineData("\uFEFF# rotated\r\n\r\n  new \r\nold")]
    public void The_first_token_of_the_file_applies_unless_the_variable_gives_one(string content)
    {
        File.WriteAllText(_folder["tokens"], content);
        Assert.Equal("new", Read(token: null));
        Assert.Equal("given", Read("given"));
    }

    [Fact]
    public void A_file_that_is_missing_or_has_no_token_is_named()
    {
        Assert.Contains("cannot be read", Assert.Throws<UsageException>(() => Read(token: null)).Message, StringComparison.Ordinal);
        File.WriteAllText(_folder["tokens"], "# none\n");
        Assert.Contains("has no token", Assert.Throws<UsageException>(() => Read(token: null)).Message, StringComparison.Ordinal);
    }

    private string? Read(string? token) => EnvironmentToken.Read(name => name is "ACTORDIST_TOKEN" ? token : _folder["tokens"]);
}
