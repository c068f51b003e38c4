using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Xunit;

namespace AkkaBugs;

/// <summary>
/// The delta of an ORSet's removal carries the sender's whole version vector. Its receiver then counts every addition in that vector as
/// seen, and treats those that are still on their way as removed.
/// </summary>
public sealed class RemovalDeltaTests
{
    private static readonly UniqueAddress A = new(new Address("akka.tcp", "shop", "a", 1), 1);
    private static readonly UniqueAddress B = new(new Address("akka.tcp", "shop", "b", 1), 2);

    [Fact]
    public void Removing_one_element_erases_another()
    {
        // The replicas A, B and C all have milk.
        var start = ORSet<string>.Empty.Add(A, "milk").ResetDelta();

        // B adds bread. That reaches A, but not yet C.
        var onB = start.Add(B, "bread").ResetDelta();
        var onA = start.Merge(onB);

        // A removes the milk, and sends its delta to C.
        onA = onA.Remove(A, "milk");
        var onC = start.MergeDelta(onA.Delta);
        Assert.Equal("bread", Assert.Single(onA.Elements));

        var converged = onA.Merge(onB).Merge(onC);

        Assert.False(converged.Contains("bread"), "Akka is fixed: the bread, which was never removed, is still in the set.");
    }
}
