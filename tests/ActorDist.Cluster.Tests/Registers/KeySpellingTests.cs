using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Management.Commands;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>A key in quotes is stored where its retries will look, on this release and on 0.1.1930.</summary>
public sealed class KeySpellingTests
{
    private const string Quoted = "\"k\"";

    [Theory]
    [InlineData("\"order-7\"", "order-7")]
    [InlineData("\"a\\\"b\\\\\"", "a\"b\\")]
    [InlineData("\"", "\"")]
    [InlineData("\"a\" \"b\"", "\"a\" \"b\"")]
    [InlineData("\"a\\\"", "\"a\\\"")]
    [InlineData("\"a\\n\"", "\"a\\n\"")]
    public void Only_a_structured_string_loses_its_quotes(string sent, string key) => Assert.Equal(key, SentKey.Unquoted(sent));

    [Theory]
    [InlineData(false, null, "k")]
    [InlineData(false, "k", "k")]
    [InlineData(false, Quoted, Quoted)]
    [InlineData(true, null, Quoted)]
    [InlineData(true, "k", "k")]
    [InlineData(true, Quoted, Quoted)]
    public async Task A_record_is_found_and_a_new_one_is_visible_to_every_node(bool hasOldNode, string? stored, string expected)
    {
        var spellings = new KeySpellings(() => hasOldNode);
        Assert.Equal(expected, await spellings.ResolveAsync(Quoted, spelling => Task.FromResult<bool?>(Equals(spelling, stored))));
    }

    [Fact]
    public async Task Only_a_key_in_quotes_depends_on_the_lookup()
    {
        var spellings = new KeySpellings(() => false);
        Assert.Null(await spellings.ResolveAsync(Quoted, _ => Task.FromResult<bool?>(null)));
        Assert.Equal("k", await spellings.ResolveAsync("k", _ => Task.FromResult<bool?>(null)));
    }
}
