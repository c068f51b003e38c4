using System.Text;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Repair;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Consensus.Repair.RepairProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

public sealed class RepairTests
{
    private static readonly RegisterKey[] Keys = [.. Enumerable.Range(0, 50).Select(i => new RegisterKey($"register/k{i}"))];
    private readonly TestCluster _cluster = new(customize: Repairing) { Latency = 2 };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void AReturnedReplica_GetsWhatItMissed_AndIsNotCompleteBefore(bool isAnotherDown)
    {
        PutAll(Keys[..20], "old");
        _cluster[3].IsUp = false;
        PutAll(Keys[10..], "new");
        _cluster.Reply(1, RegisterCommand.Delete(), Keys[0]);
        _cluster.DeliverAll();
        _cluster[2].IsUp = !isAnotherDown;
        _cluster.Restart(_cluster[3]);
        _cluster.Sent.Clear();

        _cluster.RunUntil(() => Status(3).Backlog > 0);
        Assert.InRange(Status(3).Backlog, 30, 41);
        _cluster.RunUntil(() => Status(3).Peers[0].CompleteAt is not null);

        Assert.Equal([null, .. Enumerable.Repeat("old", 9), .. Enumerable.Repeat("new", 40)], Keys.Select(key => Stored(3, key)), StringComparer.Ordinal);
        Assert.Equal(41, Status(3).Repaired);
        Assert.Equal(isAnotherDown, _cluster.Sent.Exists(sent => sent.Message is Prepare));
        Assert.DoesNotContain(Keys[5], _cluster.Sent.Select(sent => sent.Message).OfType<Difference>().SelectMany(m => m.Page.Registers).Select(r => r.Key));
    }

    [Fact]
    public void EqualReplicas_NeverScan_EvenIfAKeyChangesAllTheTime()
    {
        PutAll(Keys, "v");
        for (var end = _cluster.Now + 8000; _cluster.Now < end;)
            _cluster.Reply(1, RegisterCommand.Put("hot"u8));

        Assert.DoesNotContain(_cluster.Sent, sent => sent.Message is AskDifference);
        Assert.All(_cluster.Nodes.SelectMany(node => Status(node.Number).Peers), peer => Assert.True(_cluster.Now - peer.CompleteAt <= 2100));
    }

    [Fact]
    public void A_digest_recognizes_the_hash_of_an_earlier_state_but_not_of_a_later_one()
    {
        Ballot first = new(1, Id(1), 1), second = first.Next();
        var digest = new RegisterDigest(buckets: 1);
        digest.Build(new RecordPage<RegisterKey, RegisterRecord>(1, 1, _ => 0));
        digest.Changed(Key, Ballot.None, first);
        digest.Changed(Key, first, second);
        digest.ForgetOldHashes();

        Assert.True(digest.Covers(0, RegisterDigest.HashOf(Key, first)));
        Assert.False(digest.Covers(0, RegisterDigest.HashOf(Key, second.Next())));
    }

    [Fact]
    public void AWriteThatOneDiskLost_IsRestoredFromItsLastCopy()
    {
        _cluster[1].IsUp = false;
        _cluster.Reply(3, RegisterCommand.Put("acknowledged"u8));
        _cluster.DeliverAll();
        _cluster[2].Store.Clear();
        _cluster[2].Store.Commit();
        _cluster.Nodes.ForEach(_cluster.Restart);

        // The two replicas without the write are a quorum, and answer first.
        var slowUntil = _cluster.Now + 5000;
        _cluster.Drop = envelope => envelope.Message is Promise && Number(envelope.From) == 3 && _cluster.Now < slowUntil;
        Wait(40_000);

        Assert.All(_cluster.Nodes, node => Assert.Equal("acknowledged", Stored(node.Number, Key)));
    }

    [Fact]
    public void A_repair_waits_for_a_slow_replica_that_may_have_a_newer_state()
    {
        _cluster[1].IsUp = false;
        _cluster.Reply(2, RegisterCommand.Put("old"u8));
        AcceptAlone(_cluster, 3, " and new", unaware: [1]);
        _cluster.Nodes.ForEach(_cluster.Restart);
        _cluster.Nodes.ForEach(node => node.Replica.Avoid([Id(3)]));

        // Only its promise reveals what the slow replica has.
        _cluster.Drop = envelope => envelope.Message is RepairMessage && Isolated(3)(envelope);
        Wait(40_000);

        Assert.Equal("old and new", Stored(1, Key));
    }

    [Fact]
    public void ALatePage_DoesNotReviveACollectedRegister()
    {
        MissOnThird(Key);
        _cluster.Drop = envelope => envelope.Message is Difference;
        Envelope[] Pages() => [.. _cluster.Sent.Where(sent => sent.Message is Difference && Number(sent.To) == 3)];
        _cluster.RunUntil(() => Pages().Length == 2);
        var late = Pages();
        _cluster.Reply(1, RegisterCommand.Delete());
        ReconfigurationTests.Collect(_cluster, 1, [Key]);
        _cluster.Drop = _ => false;

        Array.ForEach(late, _cluster.Deliver);
        Wait(10_000);

        // Nor does the page count as an answer in a later scan.
        MissOnThird(Keys[0]);
        _cluster.Sent.Clear();
        _cluster.RunUntil(() => _cluster.Sent.Exists(sent => sent.Message is AskDifference && Number(sent.From) == 3));
        Array.ForEach(late, _cluster.Deliver);
        Wait(10_000);

        Assert.All(_cluster.Nodes, node => Assert.Null(node.Store.Load(Key, out _)));
    }

    [Fact]
    public void A_missed_write_is_repaired_although_tombstone_collection_raised_the_minimum_ballot()
    {
        MissOnThird(Keys[0]);
        _cluster.Reply(1, RegisterCommand.Put("v"u8));
        _cluster.Reply(1, RegisterCommand.Delete());
        ReconfigurationTests.Collect(_cluster, 1, [Key]);

        _cluster.RunUntil(() => Stored(3, Keys[0]) is "missed");

        Assert.Equal(_cluster[3].Store.Meta.Floor.Ballot, _cluster[3].Store.Load(Keys[0], out _)!.Promised);
    }

    [Fact]
    public void AFullDisk_KeepsItsBacklogUntilThereIsSpace()
    {
        MissOnThird(Key);
        _cluster[3].Store.IsFull = true;
        Wait(20_000);
        Assert.Equal((1, null), (Status(3).Backlog, Stored(3, Key)));

        _cluster[3].Store.IsFull = false;
        _cluster.RunUntil(() => Status(3).Backlog == 0);
        Assert.Equal("missed", Stored(3, Key));
    }

    [Fact]
    public void AStateThatLostItsRound_DoesNotLookChosenAfterAReplacement()
    {
        var cluster = new TestCluster(members: 3, spares: 1);
        AcceptAlone(cluster, 1, "first", unaware: []);
        AcceptAlone(cluster, 2, "second", unaware: [1]);
        cluster.Drop = Isolated(2);
        cluster.Reconfigure(1, 1, 2, 4);
        var read = cluster.Value(4);

        cluster.Drop = Isolated(1);
        Assert.Equal(read, cluster.Value(4));
    }

    [Fact]
    public void AStateThatLostItsRound_DoesNotLookChosenAfterARepair()
    {
        var cluster = new TestCluster(members: 5, spares: 2, Repairing);
        AcceptAlone(cluster, 1, "first", unaware: []);
        AcceptAlone(cluster, 2, "second", unaware: [1, 5]);
        cluster.Drop = Isolated(1, 2);
        cluster.Reconfigure(5, 1, 2, 5, 6, 7);
        cluster.Drop = Isolated(2);
        var end = cluster.Now + 15_000;
        cluster.RunUntil(() => cluster.Now >= end);
        var read = cluster.Value(6);

        cluster.Drop = Isolated(1, 5);
        Assert.Equal(read, cluster.Value(6));
    }

    private static ReplicaOptions Repairing(int number, ReplicaOptions options) => options with { CompareEvery = 1000, PageRegisters = 4 };

    /// <summary>A proposer gets its promises, but only its own replica accepts the value.</summary>
    private static void AcceptAlone(TestCluster cluster, int node, string value, int[] unaware)
    {
        cluster.Drop = envelope => envelope.Message is Accept || Isolated(unaware)(envelope);
        var outcome = cluster.Begin(node, RegisterCommand.Append(Encoding.UTF8.GetBytes(value)));
        cluster.DeliverAll();
        Assert.Null(outcome());
        cluster.Restart(cluster[node]);
    }

    private RepairStatus Status(int node) => _cluster[node].Replica.RepairStatus;

    private string? Stored(int node, RegisterKey key) =>
        RegisterState.Decode(_cluster[node].Store.AfterCrash().Load(key, out _)?.State ?? default) is { Exists: true } state
            ? Encoding.UTF8.GetString(state.Content.Span)
            : null;

    private void PutAll(RegisterKey[] keys, string value)
    {
        foreach (var key in keys)
            _cluster.Reply(1, RegisterCommand.Put(Encoding.UTF8.GetBytes(value)), key);
        _cluster.DeliverAll();
    }

    private void MissOnThird(RegisterKey key)
    {
        _cluster.Drop = Isolated(3);
        PutAll([key], "missed");
        _cluster.Drop = _ => false;
    }

    private void Wait(long milliseconds)
    {
        var end = _cluster.Now + milliseconds;
        _cluster.RunUntil(() => _cluster.Now >= end);
    }
}
