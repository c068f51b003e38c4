using System.Text;
using ActorDist.Cluster.Transactions;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

public sealed class TransactionTextTests
{
    [Theory]
    [InlineData("incr Stock -1; put state 'Sold; out'")]
    [InlineData("INCR Stock -1;; Put state \"Sold; out\";")]
    [InlineData("incr\tStock -1\r\n\r\nput state 'Sold; out'\r\n")]
    [InlineData("incr Stock\n-1; put state\n'Sold; out'")]
    public void Steps_are_read_as_people_type_them(string text) => Assert.Equal(
        [(TransactionOperationKind.Increment, "Stock", -1, ""), (TransactionOperationKind.Put, "state", 0, "Sold; out")],
        TransactionText.Steps(text).Select(step => (step.Kind, step.Key, step.Kind == TransactionOperationKind.Increment ? step.Delta : 0, Encoding.UTF8.GetString(step.Value.Span))));

    [Theory]
    [InlineData("Stock version 7; state = 'a=B c'")]
    [InlineData("Stock VERSION 7\nstate='a=B c'")]
    public void Conditions_are_parsed_as_people_type_them(string text)
    {
        var conditions = TransactionText.Conditions(text);
        Assert.Equal([("Stock", 7L), ("state", null)], conditions.Select(condition => (condition.Key, condition.Version)));
        Assert.Equal("a=B c"u8.ToArray(), conditions[1].Value!.Value.ToArray());
    }

    [Fact]
    public void An_invalid_step_is_reported_with_its_position() =>
        Assert.StartsWith(
            "line 2, column 1: 'incr b x' is not a step",
            Assert.Throws<FormatException>(() => TransactionText.Steps("get a\nincr b x")).Message, StringComparison.Ordinal);
}
