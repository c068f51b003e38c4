using System.Text.Json.Nodes;
using Xunit;

namespace ActorDist.SystemTests.ReleasedBehaviour;

public sealed class AnswerMatchTests
{
    [Theory]
    [InlineData("""{"a":1}""", """{"a":1,"b":2}""", true)]
    [InlineData("""{"a":1}""", """{"a":2}""", false)]
    [InlineData("""{"a":"<varies>"}""", """{"a":2}""", true)]
    [InlineData("""{"a":"<varies>"}""", """{"b":2}""", false)]
    [InlineData("""{"a":[1]}""", """{"a":[1,2]}""", false)]
    [InlineData("""{"a":"x"}""", """{"a":"x y"}""", false)]
    [InlineData("""{"lines":["x | <varies> | 1"]}""", """{"lines":["x | y | 1 | new"]}""", true)]
    [InlineData("""{"lines":["x | <varies> | 1"]}""", """{"lines":["x | y | 12"]}""", false)]
    [InlineData("""{"lines":["x | <varies> | 1"]}""", """{"lines":["x | 1"]}""", false)]
    public void Additions_pass_and_changes_fail(string released, string now, bool isKept) =>
        Assert.Equal(isKept, new AnswerMatch(mayGrow: false).Keeps(JsonNode.Parse(released), JsonNode.Parse(now)));

    [Theory]
    [InlineData("[0,1,5,2]", true)]
    [InlineData("[1,5]", false)]
    [InlineData("[2,1]", false)]
    public void A_list_that_may_grow_must_keep_its_elements_in_order(string now, bool isKept) =>
        Assert.Equal(isKept, new AnswerMatch(mayGrow: true).Keeps(JsonNode.Parse("[1,2]"), JsonNode.Parse(now)));
}
