using System.Collections.Immutable;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Merging;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Clocks;
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>Three replicas update, remove and recreate a few entries. Their messages arrive late, twice or never.</summary>
public sealed class CrdtModelTests
{
    private static readonly UniqueAddress[] Nodes =
        [.. Enumerable.Range(1, 3).Select(number => new UniqueAddress(new Address("akka.tcp", "crdts", "localhost", number), number))];

    public static TheoryData<string> Types => [.. CrdtTypes.All.OfType<ReplicatedDataType>().Select(type => type.Name)];

    [Theory]
    [FullTier]
    [MemberData(nameof(Types))]
    public void Every_replica_shows_the_value_of_the_updates_that_it_knows(string name)
    {
        var type = (ReplicatedDataType)CrdtTypes.Named(name);
        var seeds = ObservedRemove.Covers(type.Empty(Nodes[0])) ? 100 : 10;
        for (var seed = 0; seed < seeds; seed++)
            new Run(type, seed).Play();
    }

    [Theory]
    [InlineData("pncounter-map", """{"k":1,"other":7}""")]
    [InlineData("multimap", """{"k":["new"],"other":["kept"]}""")]
    [InlineData("lww-map", """{"k":"new","other":"kept"}""")]
    public void A_removed_key_that_stock_Akka_wrote_is_recreated_without_its_old_value(string name, string expected)
    {
        var type = (ReplicatedDataType)CrdtTypes.Named(name);
        var stored = CorrectedState.Wrap(name switch
        {
            "pncounter-map" => PNCounterDictionary<string>.Empty.Increment(Nodes[1], "other", 3).Increment(Nodes[2], "other", 4)
                .Increment(Nodes[1], "k", 10).Increment(Nodes[2], "k", 20),
            "multimap" => ORMultiValueDictionary<string, string>.Empty.AddItem(Nodes[1], "other", "kept")
                .AddItem(Nodes[1], "k", "a").AddItem(Nodes[2], "k", "b"),
            _ => LWWDictionary<string, string>.Empty.SetItem(Nodes[1], "other", "kept").SetItem(Nodes[2], "k", "from a fast clock"),
        });
        var removed = Apply(type, stored, new CrdtChange("remove") { Path = "k" }, node: 0, time: 1);
        var recreated = Apply(type, removed, new CrdtChange(type.Acts[0]) { Path = "k", Element = "new", Value = "new" }, node: 0, time: 2);

        Assert.Equal(expected, type.Value([stored.Merge(recreated)]).ToJsonString());
        Assert.Equal(expected, type.Value([recreated.Merge(stored)]).ToJsonString());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(300)]
    public void A_counter_in_a_map_is_right_after_a_lost_delta(int otherFields)
    {
        var type = (ReplicatedDataType)CrdtTypes.Named("map");
        var replica = Enumerable.Range(0, otherFields + 1).Aggregate(type.Empty(Nodes[0]), (state, i) => Increment(state, $"k{i}").ResetDelta());
        var owner = Increment(Increment(replica, "k0").ResetDelta(), "k0");

        var received = ((IDeltaReplicatedData)replica).MergeDelta(owner.Delta);

        Assert.Equal(type.Value([owner]).ToJsonString(), type.Value([received]).ToJsonString());
        Assert.Equal(type.Value([owner]).ToJsonString(), type.Value([owner.Delta.Merge(replica)]).ToJsonString());
        Assert.InRange(((IReplicatedState)owner.Delta).EncodedLength, 1, 100);

        IDeltaReplicatedData Increment(IReplicatedData state, string path) =>
            (IDeltaReplicatedData)Apply(type, state, new CrdtChange("inc") { Path = path }, node: 0, time: 1);
    }

    [Fact]
    public void Counters_in_a_map_show_the_latest_totals_of_any_deltas_in_any_order()
    {
        var type = (ReplicatedDataType)CrdtTypes.Named("map");
        for (var seed = 0; seed < 100; seed++)
        {
            // Node 0 starts with two totals, because it has inherited that of node 1.
            var pruned = ((IRemovedNodePruning)Increment(Increment(type.Empty(Nodes[0]), 0), 1)).Prune(Nodes[1], Nodes[0]);
            var (owner, random) = (pruned, new Random(seed));
            List<(IReplicatedData State, int Total)> messages = [(pruned, 2)];
            for (var total = 3; total < 10; total++)
            {
                var next = Increment(owner, 0);
                messages.Add((next.Delta, total));
                owner = next.ResetDelta();
            }

            for (var i = 0; i < 20; i++)
            {
                var (left, right) = (messages[random.Next(messages.Count)], messages[random.Next(messages.Count)]);
                messages.Add((left.State.Merge(right.State), Math.Max(left.Total, right.Total)));
                Assert.Equal(messages[^1].Total, (long)type.Value([messages[^1].State])[0]![0]!);
            }
        }

        IDeltaReplicatedData Increment(IReplicatedData state, int node) =>
            (IDeltaReplicatedData)Apply(type, state, new CrdtChange("inc") { Path = "a/b" }, node, time: 1);
    }

    private static IReplicatedData Apply(ReplicatedDataType type, IReplicatedData state, CrdtChange change, int node, long time)
    {
        var context = new ChangeContext(Nodes[node], () => new HybridTimestamp(time, 0), _ => Nodes[(node + 1) % 3], int.MaxValue);
        var update = new Update(new ReplicatorKey(type.KeyOf("x", 0)), WriteLocal.Instance, data => type.Change(data, change, context));
        return ((Update)CorrectingMailbox.Correct(update)).Modify(state);
    }

    private sealed record Replica(IReplicatedData State, ImmutableSortedSet<int> Knows);

    private sealed class Run(ReplicatedDataType type, int seed)
    {
        private readonly Random _random = new(seed);
        private readonly Replica[] _replicas = [.. Nodes.Select(node => new Replica(CorrectedState.Wrap(type.Empty(node)), []))];
        private readonly List<CrdtModel.Step> _steps = [];
        private readonly List<Replica> _sent = [];
        private readonly Dictionary<string, JsonNode> _values = new(StringComparer.Ordinal);

        public void Play()
        {
            for (var i = 0; i < 60; i++)
            {
                if (_sent.Count == 0 || _random.Next(2) == 0)
                    Change(_random.Next(3), type.Acts[_random.Next(type.Acts.Count)]);
                else
                    Deliver(_random.Next(3), _sent[^(1 + _random.Next(Math.Min(_sent.Count, 8)))]);
            }

            foreach (var (to, from) in ((int, int)[])[(0, 1), (0, 2), (1, 0), (2, 0), (0, 1), (0, 2), (1, 0), (2, 0)])
                Deliver(to, _replicas[from]);
            Assert.All(_replicas, replica => Assert.True(JsonNode.DeepEquals(type.Value([_replicas[0].State]), type.Value([replica.State]))));
            if (_replicas[0].State is IRemovedNodePruning heir)
                PruneWhileAnotherWrites(heir);
        }

        private void PruneWhileAnotherWrites(IRemovedNodePruning heir)
        {
            Set(0, _replicas[0] with { State = heir.Prune(Nodes[2], Nodes[0]) });
            if (type.Family != CrdtFamily.Akka)
                return;
            Change(1, type.Acts[0]);
            Deliver(0, _replicas[1] with { State = ((IRemovedNodePruning)_replicas[1].State).PruningCleanup(Nodes[2]) });
        }

        private void Change(int node, string act)
        {
            var (replica, change) = (_replicas[node], Draw(act));
            IReplicatedData next;
            try
            {
                next = Apply(type, replica.State, change, node, time: 1000L * (_steps.Count + 1));
            }
            catch (CrdtRefusedException e) when (e.Reason == CrdtRefusal.Conflict)
            {
                return;
            }

            var knows = replica.Knows.Add(_steps.Count);
            _steps.Add(new CrdtModel.Step(_steps.Count, node, change, replica.Knows));
            Set(node, new Replica(replica.State.Merge((next as IDeltaReplicatedData)?.ResetDelta() ?? next), knows));

            // The deltas of these types must bring everything that they depend on.
            if (type.Name is "orset" or "lww-map" or "pncounter-map" or "multimap" or "bounded-counter")
                _sent.Add(new Replica(((IDeltaReplicatedData)next).Delta, knows));
        }

        private CrdtChange Draw(string act) => new(act)
        {
            By = _random.Next(5),
            Path = type.Name.EndsWith("map", StringComparison.Ordinal) ? $"k{_random.Next(2)}" : null,
            Element = act is "add" || (act is "remove" && RemovesElement()) ? $"e{_random.Next(3)}" : null,
            Value = $"{_random.Next(1000)}",
            From = act is "edge" ? $"e{_random.Next(3)}" : null,
            To = act is "edge" or "transfer" ? $"e{_random.Next(3)}" : null,
            Field = "counter",
            Insert = $"{_steps.Count}",
        };

        private bool RemovesElement() => type.Name is "multimap" or "map" ? _random.Next(2) == 0 : type.Acts[0] is "add";

        private void Deliver(int node, Replica message)
        {
            var (state, knows) = _replicas[node];
            var merged = message.State is IReplicatedDelta delta ? ((IDeltaReplicatedData)state).MergeDelta(delta) : state.Merge(message.State);
            Set(node, new Replica(merged, knows.Union(message.Knows)));
        }

        private void Set(int node, Replica replica)
        {
            _sent.Add(_replicas[node] = replica);
            var (actual, known) = (type.Value([replica.State]), string.Join(' ', replica.Knows));
            _values.TryAdd(known, actual);
            var expected = CrdtModel.IsDefinedElsewhere(type.Name)
                ? _values[known]
                : new CrdtModel([.. replica.Knows.Select(id => _steps[id])]).ValueOf(type.Name, actual);
            if (!JsonNode.DeepEquals(expected, actual))
                Assert.Fail($"Seed {seed}: after the updates {known}, {actual.ToJsonString()} should be {expected?.ToJsonString()}");
        }
    }
}
