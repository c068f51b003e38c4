using System.Collections.Immutable;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models;
using Xunit;

namespace ActorDist.Verification.Tests.Models;

public sealed class FunctionModelTests
{
    [Fact]
    public void Replies_are_compared_by_content()
    {
        Func<int[], object>[] shapes =
        [
            items => items, items => items.ToList(), items => items.ToImmutableArray(), items => new[] { items }, items => ("a", items),
            items => new Page(items), items => new Plain(items), items => new { items }, items => new Dictionary<int, int[]> { [0] = items },
        ];
        Assert.All(shapes, shape =>
        {
            Assert.True(Accepts(shape([1, 2]), shape([1, 2])));
            Assert.False(Accepts(shape([1, 2]), shape([2, 1])));
            Assert.False(Accepts(shape([1, 2]), shape([1])));
            Assert.False(Accepts(shape([]), reply: null));
        });
        Assert.False(Accepts(new object(), new object()));
        Assert.False(Accepts(1, 2));
    }

    [Fact]
    public void Sets_are_compared_in_any_order()
    {
        Assert.True(Accepts(new HashSet<int> { 1, 2, 3 }, new HashSet<int> { 3, 1, 2 }));
        Assert.False(Accepts(new HashSet<int> { 1, 2 }, new List<int> { 1, 1 }));
    }

    [Fact]
    public void A_witness_lists_the_items_of_a_reply() =>
        Assert.Equal("read returned [1, 2]", Returning(null).DescribeOperation(Read(new List<int> { 1, 2 })));

    private static bool Accepts(object expected, object? reply) => Returning(expected).Step(0, Read(reply), out _);

    private static FunctionModel<int, string, object?> Returning(object? reply) => new(0, (state, _) => (state, reply));

    private static Operation<string, object?> Read(object? reply) => new("", 0, "read", reply, 0, 1, OperationOutcome.Ok);

    private sealed record Page(int[] Items);

    private sealed class Plain(int[] items)
    {
        public override string ToString() => string.Join(' ', items);
    }
}
