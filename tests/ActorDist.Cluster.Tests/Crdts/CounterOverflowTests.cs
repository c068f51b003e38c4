using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts.Merging;
using ActorDist.Cluster.Crdts.Types;
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>Nodes count concurrently, so none of them can reject the update that takes the sum beyond 64 bits.</summary>
public sealed class CounterOverflowTests
{
    private static readonly UniqueAddress[] Nodes =
        [.. Enumerable.Range(1, 5).Select(port => new UniqueAddress(new Address("akka.tcp", "crdts", "localhost", port), 100 * port))];

    /// <summary>A bounded counter cannot go below 0, so it only increases here.</summary>
    public static TheoryData<string, string> Counters =>
    [
        .. from type in CrdtTypes.All.OfType<ReplicatedDataType>()
           from act in type.Acts
           where act is "inc" || (act is "dec" && type.Name is not "bounded-counter")
           select (type.Name, act),
    ];

    [Theory]
    [MemberData(nameof(Counters))]
    public void The_sum_of_all_nodes_is_exact(string name, string act)
    {
        var type = (ReplicatedDataType)CrdtTypes.Named(name);

        Assert.Equal(Sum(act), CountOf(type, CountOnEachNode(type, act)));
    }

    [Theory]
    [MemberData(nameof(Counters))]
    public void Pruning_keeps_the_sum(string name, string act)
    {
        var type = (ReplicatedDataType)CrdtTypes.Named(name);
        var unpruned = CountOnEachNode(type, act);
        var state = unpruned;

        // The second pass prunes any entry that the first one has created.
        for (var pass = 0; pass < 2; pass++)
        {
            foreach (var removed in ((IRemovedNodePruning)state).ModifiedByNodes.Remove(Nodes[0]))
            {
                state = ((IRemovedNodePruning)state).Prune(removed, Nodes[0]);
                unpruned = ((IRemovedNodePruning)unpruned).PruningCleanup(removed);
                Assert.False(((IRemovedNodePruning)state).NeedPruningFrom(removed));
                Assert.Equal(Sum(act), CountOf(type, state));
            }
        }

        Assert.Equal(Sum(act), CountOf(type, unpruned.Merge(state)));
    }

    private static Int128 Sum(string act) => (Int128)long.MaxValue * Nodes.Length * (act is "inc" ? 1 : -1);

    private static IReplicatedData CountOnEachNode(ReplicatedDataType type, string act)
    {
        var change = CrdtUpdates.Of(type, act, 1) with { By = long.MaxValue };
        return Nodes
            .Select(node => type.Change(type.Empty(node), change, new ChangeContext(node, () => default, _ => null, int.MaxValue)))
            .Select(state => CorrectedState.Wrap(state))
            .Aggregate((left, right) => left.Merge(right));
    }

    private static Int128 CountOf(ReplicatedDataType type, IReplicatedData state)
    {
        var value = type.Value([state]);
        var count = value is JsonObject map ? map.Single().Value! : value;
        return Int128.Parse(count.ToString(), CultureInfo.InvariantCulture);
    }
}
