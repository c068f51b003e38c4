using System.Text.Json;
using ActorDist.Pbm.Protocol;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class CrdtWatchPositionTests
{
    [Theory]
    [InlineData("crdt watch -k a", "--after", "crdt watch -k a --type gset --after id1")]
    [InlineData("crdt watch --after id0 -k a -T gset", "--after", "crdt watch -k a -T gset --after id1")]
    [InlineData("crdt watch --after=id0 -k a -T gset", "--after", "crdt watch -k a -T gset --after id1")]
    [InlineData("crdt watch -k a --type=gset", "--other", "crdt watch -k a --type=gset")]
    public void A_resumed_watch_catches_up_if_the_node_can(string line, string offeredSwitch, string expected)
    {
        var position = new CrdtWatchPosition(line.Split(' '));
        position.Advance(Row(1));

        Assert.Equal(expected, string.Join(' ', position.Resume(Offering(offeredSwitch))));
    }

    [Fact]
    public void A_resumed_watch_does_not_repeat_its_last_value()
    {
        var position = new CrdtWatchPosition(["crdt", "watch", "-k", "a"]);
        Assert.True(position.Advance(Row(1)));

        position.Resume([]);

        Assert.True(position.Advance(JsonElement.Parse("""{"type":"gset","behind":true}""")));
        Assert.False(position.Advance(Row(1)));
        Assert.True(position.Advance(Row(2)));
    }

    private static JsonElement Row(int value) =>
        JsonElement.Parse($$"""{"key":"a","type":"gset","value":["{{value}}"],"by":[],"id":"id{{value}}"}""");

    private static PbmFrames.Palette[] Offering(string name)
    {
        var argument = new PbmFrames.Argument(name, "", [name], Mandatory: false, Multiple: false, Flag: false, Values: []);
        return [new("crdt", "", [new("watch", "", Streaming: true, [argument])])];
    }
}
