using ActorDist.Course.Maelstrom.Protocol;
using Xunit;

namespace ActorDist.Lab.Tests.Maelstrom;

public sealed class MessageSpec
{
    [Fact]
    public void Should_read_what_a_node_prints()
    {
        var message = Message.Parse("""{"src": "n1", "dest": "c4", "extra": 1, "body": {"type": "echo_ok", "in_reply_to": 7, "echo": "é😀"}}""");

        Assert.Equal(("n1", "c4", "echo_ok", 7L, null), (message.Source, message.Destination, message.Type, message.InReplyTo, message.Number));
        Assert.True(message.IsOfClient);
        Assert.Equal("é😀", Message.Parse(message.ToLine()).Body["echo"]?.ToString());
    }

    [Theory]
    [InlineData("Listening on stdin", "is not JSON: Listening on stdin")]
    [InlineData("{\"src\": \"n1\",", "is not JSON")]
    [InlineData("[1]", "is not a JSON object")]
    [InlineData("null", "is not a JSON object")]
    [InlineData("{\"dest\": \"c1\", \"body\": {}}", "has no \"src\" that is a name")]
    [InlineData("{\"src\": \"n1\", \"dest\": 1, \"body\": {}}", "has no \"dest\" that is a name")]
    [InlineData("{\"src\": \"n1\", \"dest\": \"c1\", \"body\": \"ok\"}", "has no \"body\" that is an object")]
    public void It_explains_why_a_line_is_not_a_valid_message(string line, string why) =>
        Assert.Contains(why, Assert.Throws<FormatException>(() => Message.Parse(line)).Message, StringComparison.Ordinal);

    [Fact]
    public void A_long_line_is_shortened_in_the_error() =>
        Assert.InRange(Assert.Throws<FormatException>(() => Message.Parse(new string('x', 1_000_000))).Message.Length, 100, 500);

    [Theory]
    [InlineData("""{"code": 20}""", true)]
    [InlineData("""{"code": 13}""", false)]
    [InlineData("""{"code": 0}""", false)]
    [InlineData("""{"code": 1001}""", false)]
    [InlineData("""{"code": "20"}""", false)]
    [InlineData("{}", false)]
    public void An_error_is_a_definite_failure_only_if_its_code_says_so(string body, bool isDefinite) =>
        Assert.Equal(isDefinite, ProtocolError.Of((System.Text.Json.Nodes.JsonObject)System.Text.Json.Nodes.JsonNode.Parse(body)!).IsDefinite);
}
