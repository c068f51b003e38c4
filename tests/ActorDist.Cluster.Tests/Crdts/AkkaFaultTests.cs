using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>The faults that <c>CorrectedState</c> works around, with Akka alone. If one of these fails, Akka has fixed that fault.</summary>
public sealed class AkkaFaultTests
{
    [Fact]
    public void A_remove_delta_erases_an_addition_that_has_not_arrived_yet()
    {
        var start = ORSet<string>.Empty.Add(Node(2), "old").ResetDelta();
        var adder = start.Add(Node(1), "new");
        var remover = start.MergeDelta(adder.Delta).Remove(Node(2), "old");
        var receiver = start.MergeDelta(remover.Delta);

        Assert.Contains("new", start.Merge(remover.ResetDelta()).Merge(adder), StringComparer.Ordinal);
        Assert.DoesNotContain("new", receiver.Merge(adder).Merge(receiver), StringComparer.Ordinal);
    }

    [Fact]
    public void A_key_that_is_created_again_merges_with_its_removed_value()
    {
        var counters = PNCounterDictionary<string>.Empty.Increment(Node(1), "k", 10);
        Assert.Equal(10, counters.Remove(Node(1), "k").Increment(Node(1), "k", 1).Merge(counters)["k"]);

        var sets = ORMultiValueDictionary<string, string>.Empty.AddItem(Node(2), "k", "old");
        Assert.Contains("old", sets.Remove(Node(1), "k").AddItem(Node(1), "k", "new").Merge(sets)["k"], StringComparer.Ordinal);
    }

    private static UniqueAddress Node(int number) => new(new Address("akka.tcp", "crdts", "localhost", number), number);
}
