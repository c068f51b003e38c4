using System.Text.Json;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class CrdtWatchPositionTests
{
    [Theory]
    [InlineData("crdt watch -k a", "crdt watch -k a --type gset --after id1")]
    [InlineData("crdt watch --after id0 -k a -T gset", "crdt watch -k a -T gset --after id1")]
    [InlineData("crdt watch --after=id0 -k a -T gset", "crdt watch -k a -T gset --after id1")]
    [InlineData("crdt watch -k a --type=gset", "crdt watch -k a --type=gset --after id1")]
    public void A_resumed_watch_continues_after_its_last_row(string line, string expected)
    {
        var position = new CrdtWatchPosition(line.Split(' '));
        position.Advance(Row(1));

        Assert.Equal(expected, string.Join(' ', position.Resume()));
    }

    [Fact]
    public void A_resumed_watch_does_not_repeat_its_last_value()
    {
        var position = new CrdtWatchPosition(["crdt", "watch", "-k", "a"]);
        Assert.True(position.Advance(Row(1)));

        position.Resume();

        Assert.True(position.Advance(JsonElement.Parse("""{"type":"gset","behind":true}""")));
        Assert.False(position.Advance(Row(1)));
        Assert.True(position.Advance(Row(2)));
    }

    private static JsonElement Row(int value) =>
        JsonElement.Parse($$"""{"key":"a","type":"gset","value":["{{value}}"],"by":[],"id":"id{{value}}"}""");
}
