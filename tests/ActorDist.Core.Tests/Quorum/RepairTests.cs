using System.Globalization;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Placing;
using Xunit;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Tests.Quorum;

/// <summary>Read repair, hinted hand-off and anti-entropy bring missed writes to a replica.</summary>
public sealed class RepairTests
{
    private readonly QuorumCluster _cluster = new();

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void ADeletionThatReachedOneCopy_ReachesEveryCopyOfALargerN(int deletedAt)
    {
        var cluster = new QuorumCluster(members: 5, QuorumCluster.SloppyBucket);
        var order = cluster.Order(QuorumCluster.Key);
        cluster.Put(1, "old", with: request => request with { N = 5, W = QuorumSize.All });
        var seen = cluster.Get(1).Context;
        cluster.Drop = QuorumCluster.Isolated(order[deletedAt]);
        Assert.Equal(OutcomeKind.Done, cluster.Delete(order[deletedAt], seen, with: one => one with { N = 5, W = QuorumSize.One }).Kind);
        cluster.Pass(60_000);
        cluster.Drop = _ => false;

        foreach (var node in order.Concat(order).Where(node => node != order[0]))
            cluster.Exchange(node, order[0]);

        Assert.All(order, node => Assert.True(cluster[node].Replica.Inspect(QuorumCluster.Key)!.Object.IsDeleted));
    }

    [Fact]
    public void AGet_RepairsTheReplicasThatAreBehind_AndOnlyThose()
    {
        Miss(3, () => _cluster.Put(1, "a"));
        Assert.Empty(_cluster.Held(3));
        _cluster.Sent.Clear();
        Assert.Equal(["a"], QuorumCluster.Texts(_cluster.Get(1, with: request => request with { R = QuorumSize.All })));
        Assert.Equal([3], Repaired());
        Assert.Equal(["a"], _cluster.Held(3));
        Assert.Equal(1, _cluster[1].Replica.Statistics.Repairs);
    }

    [Fact]
    public void AGet_RepairsReplicasThatAnsweredAfterIt()
    {
        Miss(3, () => _cluster.Put(1, "a"));
        _cluster.Get(1, with: request => request with { R = QuorumSize.One });
        Assert.Equal(["a"], _cluster.Held(3));
    }

    [Fact]
    public void A_reply_names_the_outdated_replicas()
    {
        Miss(3, () => _cluster.Put(1, "a"));
        var outcome = _cluster.Get(1, with: request => request with { R = QuorumSize.All });
        Assert.Equal(
            [("n1", ReplicaAnswerKind.Found, false), ("n2", ReplicaAnswerKind.Found, false), ("n3", ReplicaAnswerKind.NotFound, true)],
            outcome.Answers.OrderBy(each => each.Replica.Name, StringComparer.Ordinal)
                .Select(each => (each.Replica.Name, each.Kind, each.NeedsRepair)));
    }

    // A write that reached a minority is seen by one get and not by the next, unless gets block on repair (ABD).
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void BlockingRepair_MakesGetsMonotonic(bool isBlocking)
    {
        _cluster.Drop = envelope => envelope.Message is Store;
        var put = _cluster.Put(1, "a", with: request => request with { Timeout = 500, Sloppy = false });
        Assert.Equal(OutcomeKind.Unknown, put.Kind);
        _cluster.Pass(5000);

        // The first get hears 1 and 2, and its repairs are slow; the second hears 2 and 3.
        _cluster.Drop = envelope => QuorumCluster.Isolated(3)(envelope) || envelope.Message is Store && !isBlocking;
        Assert.Equal(["a"], QuorumCluster.Texts(_cluster.Get(1, with: request => request with { BlockingRepair = isBlocking })));
        _cluster.Drop = QuorumCluster.Isolated(1);
        Assert.Equal(isBlocking ? ["a"] : [], QuorumCluster.Texts(_cluster.Get(3, with: request => request with { BlockingRepair = isBlocking })));
    }

    [Fact]
    public void ABlockedGet_ThatCannotRepair_FailsAndSaysSo()
    {
        Miss(2, () => _cluster.Put(1, "a", with: request => request with { W = QuorumSize.One, Timeout = 500 }), 3);
        _cluster.Drop = envelope => envelope.Message is Store;
        var outcome = _cluster.Get(1, with: request => request with { BlockingRepair = true, Timeout = 1000, R = QuorumSize.All });
        Assert.Equal(OutcomeKind.Done, outcome.Kind);
        outcome = _cluster.Get(1, with: request => request with { BlockingRepair = true, Timeout = 1000 });
        Assert.Equal(OutcomeKind.Failed, outcome.Kind);
        Assert.Contains("blocking repair", outcome.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Hints_AreHandedOff_WhenTheirPrimaryComesBack()
    {
        var cluster = new QuorumCluster(members: 5, QuorumCluster.SloppyBucket, options => options with { BatchObjects = 7 });
        var keys = Enumerable.Range(0, 100).Select(i => new QuorumKey("test", i.ToString(CultureInfo.InvariantCulture))).ToArray();
        cluster.Drop = QuorumCluster.Isolated(2);
        cluster.Believe(isReachable: false, 2);
        foreach (var key in keys)
            Assert.Equal(OutcomeKind.Done, cluster.Put(1, key.Text, key: key).Kind);
        var hinted = keys.Count(key => cluster.Order(key)[..3].Contains(2));
        Assert.Equal(hinted, cluster.Nodes.Sum(node => node.Store.Hints.GetValueOrDefault(QuorumCluster.Id(2))));

        cluster.Drop = _ => false;
        cluster.Believe(isReachable: true, 2);
        cluster.Pass(2000);
        Assert.Equal(hinted, cluster[2].Store.Own.Count());
        Assert.All(cluster.Nodes, node => Assert.Empty(node.Store.Hints));
        Assert.Equal(hinted, cluster.Nodes.Sum(node => node.Replica.Statistics.HandedOff));
    }

    [Fact]
    public void AHintThatGrew_WhileItWasHandedOff_IsHandedOffAgain()
    {
        var cluster = new QuorumCluster(members: 5, QuorumCluster.SloppyBucket);
        var order = cluster.Order(QuorumCluster.Key);
        cluster.Believe(isReachable: false, order[0]);
        cluster.Put(order[1], "a");
        List<QuorumEnvelope> late = [];
        cluster.Drop = envelope =>
        {
            if (envelope.Message is HandedOff)
                late.Add(envelope);
            return envelope.Message is HandedOff;
        };
        cluster.Believe(isReachable: true, order[0]);
        cluster.Pass(100);
        Assert.Equal(["a"], cluster.Held(order[0]));
        cluster.Believe(isReachable: false, order[0]);
        cluster.Put(order[1], "b", cluster.Get(order[1]).Context);
        cluster.Drop = _ => false;
        cluster.Deliver(Assert.Single(late));
        Assert.NotEmpty(cluster.Nodes.SelectMany(node => node.Store.Hints));
        cluster.Believe(isReachable: true, order[0]);
        cluster.Pass(5000);
        Assert.Equal(["b"], cluster.Held(order[0]));
        Assert.All(cluster.Nodes, node => Assert.Empty(node.Store.Hints));
    }

    [Fact]
    public void Hints_for_a_removed_disk_go_to_the_current_primaries()
    {
        var cluster = new QuorumCluster(members: 5, QuorumCluster.SloppyBucket);
        var order = cluster.Order(QuorumCluster.Key);
        cluster.Drop = QuorumCluster.Isolated(order[0], order[1], order[2]);
        cluster.Believe(isReachable: false, order[..3]);
        Assert.Equal(OutcomeKind.Done, cluster.Put(order[3], "a").Kind);
        cluster.Drop = _ => false;
        cluster.Believe(isReachable: true, order[1], order[2]);
        cluster.Nodes.Single(node => node.Number == order[0]).IsUp = false;
        cluster.Install([.. order[1..]]);
        cluster.Pass(5000);
        Assert.All(order[1..4], node => Assert.Equal(["a"], cluster.Held(node)));
        Assert.All(cluster.Nodes, node => Assert.Empty(node.Store.Hints));
    }

    [Fact]
    public void Hints_for_a_removed_disk_are_scanned_once()
    {
        const int Hints = 100;
        var cluster = new QuorumCluster(members: 1, new BucketOptions { N = 1 }, options => options with { BatchObjects = 4 });
        cluster.Put(1, "a");
        var store = cluster[1].Store;
        for (var i = 0; i < Hints; i++)
            store.Save(QuorumCluster.Id(9), new QuorumKey("test", $"{i}"), store.Load(hintFor: null, QuorumCluster.Key, out _));

        cluster.RunUntil(() => store.Hints.Count == 0);

        Assert.Equal(Hints + 1, store.Own.Count());
        Assert.InRange(store.PassedOver, 0, Hints);
    }

    [Fact]
    public void An_object_restored_on_another_node_reaches_its_primaries()
    {
        _cluster.Put(1, "a");
        var saved = _cluster[1].Store.Load(hintFor: null, QuorumCluster.Key, out _)!.Object;
        var found = new QuorumCluster(members: 5, QuorumCluster.SloppyBucket);
        var order = found.Order(QuorumCluster.Key);
        var node = found[order[4]];

        found.Step(node, (now, outbox) => Assert.Null(node.Replica.Restore(now, QuorumCluster.Key, saved, outbox)));
        found.RunUntil(() => node.Store.Hints.Count == 0);

        Assert.Equal(["a", "a", "a", "", ""], order.Select(one => string.Concat(found.Held(one))), StringComparer.Ordinal);
    }

    [Fact]
    public void TooManyHints_AreRefused()
    {
        var cluster = new QuorumCluster(members: 5, QuorumCluster.SloppyBucket, options => options with { MaxHints = 0 });
        var order = cluster.Order(QuorumCluster.Key);
        cluster.Drop = QuorumCluster.Isolated(order[0], order[1], order[2]);
        cluster.Believe(isReachable: false, order[..3]);
        var refused = cluster.Put(order[3], "a", with: request => request with { W = QuorumSize.One });
        Assert.Equal(OutcomeKind.Failed, refused.Kind);
        Assert.Contains("hints are kept for other replicas, the limit is 0", refused.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void AnExchange_GivesEachSideWhatItLacks_AndNothingElse()
    {
        var keys = Enumerable.Range(0, 300).Select(i => new QuorumKey("test", i.ToString(CultureInfo.InvariantCulture))).ToArray();
        foreach (var key in keys)
            _cluster.Put(1, key.Text, key: key);
        Miss(3, () => _cluster.Put(1, "one", key: keys[0]));
        Miss(1, () => _cluster.Put(2, "two", key: keys[1]));
        Miss(3, () => _cluster.Put(1, "new", key: QuorumCluster.Key));
        _cluster.Sent.Clear();
        _cluster.Exchange(1, 3);
        Assert.Contains("one", _cluster.Held(3, keys[0]), StringComparer.Ordinal);
        Assert.Equal(["new"], _cluster.Held(3));
        Assert.Contains("two", _cluster.Held(1, keys[1]), StringComparer.Ordinal);
        var moved = _cluster.Sent.Sum(envelope => envelope.Message switch
        {
            KeysDiffer differ => differ.Objects.Count,
            Absorb absorb => absorb.Objects.Count,
            _ => 0,
        });
        Assert.Equal(5, moved); // one that the other side lacks, and both sides of two that differ
        Assert.Equal(1, _cluster[1].Replica.Statistics.Exchanges);

        _cluster.Sent.Clear();
        _cluster.Exchange(1, 3);
        Assert.Equal(2, _cluster.Sent.Count);
    }

    [Fact]
    public void AnExchange_FindsWhatADiskLost_OnceTheTreesAreBuiltAnew()
    {
        var cluster = new QuorumCluster(customize: options => options with { BatchObjects = 3, BuildPage = 5, TreeBits = 2 });
        var keys = Enumerable.Range(0, 60).Select(i => new QuorumKey("test", i.ToString(CultureInfo.InvariantCulture))).ToArray();
        foreach (var key in keys)
            cluster.Put(1, key.Text, key: key);
        foreach (var key in keys[..50])
            cluster[1].Store.Lose(key);
        foreach (var key in keys[40..])
            cluster[2].Store.Lose(key);
        cluster.Restart(1);
        cluster.Restart(2);
        cluster.Exchange(1, 2);
        Assert.Equal(50, cluster[1].Store.Own.Count());
        Assert.Equal(50, cluster[2].Store.Own.Count());
        cluster.Exchange(3, 2);
        Assert.Equal(60, cluster[2].Store.Own.Count());
        Assert.All(keys[50..], key => Assert.Equal([key.Text], cluster.Held(2, key)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void AReplicaThatLacksEverything_IsGivenFullBatches(bool isOlder)
    {
        var cluster = new QuorumCluster(customize: options => options with { BatchObjects = 20, TreeBits = 10 });
        var keys = Enumerable.Range(0, 400).Select(i => new QuorumKey("test", i.ToString(CultureInfo.InvariantCulture))).ToArray();
        foreach (var key in keys)
            cluster.Put(1, key.Text, key: key);
        foreach (var key in keys)
            cluster[3].Store.Lose(key);
        cluster.Restart(3);
        cluster.Sent.Clear();
        if (isOlder)
        {
            // Simulates a peer that handles one leaf per message: it ignores the other leaves of a request.
            cluster.Change = envelope => envelope.Message switch
            {
                CompareKeys compare => envelope with { Message = compare with { LastLeaf = 0 } },
                KeysDiffer differ => envelope with { Message = differ with { LastLeaf = 0 } },
                _ => envelope,
            };
            cluster.Exchange(3, 1);
        }

        cluster.Exchange(3, 1);
        Assert.Equal(400, cluster[3].Store.Own.Count());
        var questions = cluster.Sent.Count(envelope => envelope.Message is CompareKeys);
        Assert.True(isOlder || questions < 100, $"{questions} questions for 20 batches");
    }

    [Fact]
    public void A_lost_anti_entropy_message_is_resent()
    {
        // After a restart, messages are lost until the connection is established.
        var cluster = new QuorumCluster();
        var keys = Enumerable.Range(0, 40).Select(i => new QuorumKey("test", i.ToString(CultureInfo.InvariantCulture))).ToArray();
        cluster.Drop = QuorumCluster.Isolated(3);
        foreach (var key in keys)
            cluster.Put(1, key.Text, key: key);
        HashSet<Message> once = [];
        cluster.Drop = envelope => envelope.Message is CompareBranches or CompareLeaves or CompareKeys && once.Add(envelope.Message);
        cluster.Exchange(1, 3);
        cluster.RunUntil(() => cluster[1].Replica.Statistics.Exchanges == 1);
        Assert.NotEmpty(once);
        Assert.All(keys, key => Assert.Equal([key.Text], cluster.Held(3, key)));
    }

    [Fact]
    public void Anti_entropy_runs_periodically()
    {
        var cluster = new QuorumCluster(customize: options => options with { ExchangeEvery = 1000, LingerAfter = 10 });
        cluster.Drop = QuorumCluster.Isolated(3);
        cluster.Put(1, "a");
        cluster.Pass(500);
        cluster.Drop = _ => false;
        Assert.Empty(cluster.Held(3));
        cluster.Pass(5000);
        Assert.Equal(["a"], cluster.Held(3));
    }

    [Fact]
    public void WritesWhileTheTreesAreBuilt_AreCountedOnce()
    {
        var cluster = new QuorumCluster(customize: options => options with { BuildPage = 4 });
        var keys = Enumerable.Range(0, 40).Select(i => new QuorumKey("test", i.ToString(CultureInfo.InvariantCulture))).ToArray();
        foreach (var key in keys)
            cluster.Put(1, "a", key: key);
        cluster.Step(cluster[1], (now, outbox) => cluster[1].Replica.RebuildTrees(now, outbox));
        for (var i = 0; i < keys.Length; i++)
        {
            cluster.Put(2, "b", key: keys[i]);
            if (i % 3 == 0 && !cluster[1].Replica.Statistics.IsTreeBuilt)
                cluster.Step(cluster[1], (now, outbox) => cluster[1].Replica.Tick(now, outbox));
        }

        cluster.BuildTrees();
        cluster.Sent.Clear();
        cluster.Exchange(1, 2);
        Assert.Equal(2, cluster.Sent.Count);
    }

    [Fact]
    public void KeysWhosePrimariesChanged_MoveToThem()
    {
        var cluster = new QuorumCluster(members: 6, QuorumCluster.SloppyBucket);
        cluster.Install(1, 2, 3);
        var keys = Enumerable.Range(0, 60).Select(i => new QuorumKey("test", i.ToString(CultureInfo.InvariantCulture))).ToArray();
        foreach (var key in keys)
            cluster.Put(1, key.Text, key: key);
        cluster.Install(4, 5, 6);
        cluster.Pass(5000);
        for (var node = 1; node <= 3; node++)
            Assert.Empty(cluster[node].Store.Own);
        for (var node = 4; node <= 6; node++)
            Assert.Equal(60, cluster[node].Store.Own.Count());
        Assert.Equal([keys[7].Text], QuorumCluster.Texts(cluster.Get(4, keys[7])));
        Assert.All(cluster.Nodes, node => Assert.Empty(node.Store.Hints));
    }

    [Fact]
    public void Hints_for_a_leaving_replica_reach_the_new_primaries_before_its_removal()
    {
        var cluster = new QuorumCluster(members: 6, QuorumCluster.SloppyBucket);
        cluster.Install(1, 2, 3, 4, 5);
        var order = cluster.Order(QuorumCluster.Key);

        // Acknowledged by two fallbacks, while the primaries were away; the first of those never comes back.
        cluster.Drop = QuorumCluster.Isolated(order[..3]);
        cluster.Believe(isReachable: false, order[..3]);
        Assert.Equal(OutcomeKind.Done, cluster.Put(order[3], "a").Kind);
        cluster.Drop = QuorumCluster.Isolated(order[0]);
        cluster[order[0]].IsUp = false;
        var old = new ReplicaRing(order.Select(QuorumCluster.Member));
        var next = new ReplicaRing(order[1..].Append(6).Select(QuorumCluster.Member));
        cluster.Place(new Placement(2, old, next));
        cluster.Believe(isReachable: true, order[1], order[2]);
        cluster.HandOver();
        cluster.Place(new Placement(3, next));
        Assert.Equal(["a"], QuorumCluster.Texts(cluster.Get(6, with: request => request with { R = QuorumSize.One, Sloppy = false })));
        Assert.All(cluster.Order(QuorumCluster.Key)[..3], node => Assert.Equal(["a"], cluster.Held(node)));
    }

    [Fact]
    public void A_coordinator_that_missed_a_replica_change_is_rejected()
    {
        // Otherwise it would read and write on replicas that the other coordinators no longer use.
        var rings = Enumerable.Range(0, 3).Select(first => new ReplicaRing(Enumerable.Range(1 + first, 3).Select(QuorumCluster.Member))).ToArray();
        var cluster = new QuorumCluster(members: 5, QuorumCluster.SloppyBucket);
        cluster.Place(new Placement(1, rings[0]));
        var left = cluster[1].Replica;
        cluster.Place(new Placement(2, rings[0], rings[1]), 2, 3, 4, 5);
        Assert.Equal(OutcomeKind.Done, cluster.Put(1, "a").Kind);
        cluster.Place(new Placement(3, rings[1]), 2, 3, 4, 5);
        Assert.Equal(1, left.FollowedEpoch);
        var late = cluster.Put(1, "b", with: request => request with { W = QuorumSize.Of(2), Timeout = 500 });
        Assert.NotEqual(OutcomeKind.Done, late.Kind);
        Assert.Equal(OutcomeKind.Failed, cluster.Get(1, with: request => request with { Timeout = 500 }).Kind);
    }

    private void Miss(int node, Action action, params int[] others)
    {
        _cluster.Drop = envelope => envelope.Message is Store && (int[])[node, .. others] is var nodes
            && nodes.Contains(QuorumCluster.Number(envelope.To));
        action();
        _cluster.Pass(1500);
        _cluster.Drop = _ => false;
    }

    private IEnumerable<int> Repaired() =>
        _cluster.Sent.Where(envelope => envelope.Message is Store).Select(envelope => QuorumCluster.Number(envelope.To));
}
