using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults.Links;
using Xunit;

namespace ActorDist.Cluster.Tests.Faults;

public sealed class LinkCommandTests
{
    private static readonly LinkRule Late = LinkRule.Slow("300ms", jitter: null, rate: null, loss: null);

    [Fact]
    public void Each_kind_of_link_fault_has_a_one_line_description()
    {
        Assert.Equal(("partition", "n4, n5 are cut off from n1, n2, n3"), Of(new FaultShape.Partition(["n3", "n1", "n2"], ["n5", "n4"])));
        Assert.Equal(("partition", "n2 is cut off from n1, n3, n4, n5"), Of(new FaultShape.Isolate(["n2"])));
        Assert.Equal(("partition", "n1, n2 are cut off from n4, n5"), Of(new FaultShape.Bridge("n3", ["n1", "n2"], ["n4", "n5"])));
        Assert.Equal(("cut", "10 one-way links"), Of(new FaultShape.MajoritiesRing()));
        Assert.Equal(("cut", "the link between n1 and n3"), Of(new FaultShape.Cut("n3", "n1", OneWay: false)));
        Assert.Equal(("cut", "the link from n3 to n1"), Of(new FaultShape.Cut("n3", "n1", OneWay: true)));
        Assert.Equal(("mend", "the link between n1 and n3"), Of(new FaultShape.Mend("n1", "n3", OneWay: false)));
        Assert.Equal(("slow", "the link from n1 to n2, with delay 300ms"), Of(new FaultShape.Slow(Late, "n1", "n2", OneWay: true)));
    }

    private static (string Verb, string Text) Of(FaultShape shape) => LinkCommand.Describe(shape.On(["n1", "n2", "n3", "n4", "n5"]));
}
