using ActorDist.Pbm.Output;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class ColumnsTests
{
    [Theory]
    [InlineData("a | b\nccc | d\nCount: 2", "a   | b\nccc | d\nCount: 2")]
    [InlineData("a | b | c\nlong | x\nmiddle | y", "a | b | c\nlong   | x\nmiddle | y")]
    [InlineData("a |  | c\nb | up | c", "a |    | c\nb | up | c")]
    [InlineData("a | b", "a | b")]
    [InlineData("one\n\ntwo", "one\n\ntwo")]
    [InlineData("", "")]
    public void The_columns_of_a_table_are_aligned(string rows, string aligned) => Assert.Equal(aligned, Columns.Align(rows));

    [Fact]
    public void A_long_value_moves_only_its_own_row()
    {
        var value = new string('x', 200);
        Assert.Equal($"a  | {value} | b\ncd | y | b", Columns.Align($"a | {value} | b\ncd | y | b"));
    }
}
