using System.Collections.Immutable;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.OldCopies;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>The disk under test belongs to n1. The other nodes are its witnesses.</summary>
public sealed class DiskAdmissionTests
{
    private static readonly Configuration Three = Configuration.Stable(1, Enumerable.Range(1, 3).Select(Member));
    private static readonly Disk NewDisk = new(new DiskHistory(0, []), Incarnation: 0, Writes: []);
    private static readonly DiskReport UnadmittedPeer = new(NewDisk.History, 0, WasAdmitted: false, IsOldCopy: false);

    private readonly DiskEvidence _witness = new();
    private ulong _lastId;

    [Fact]
    public void A_disk_is_refused_exactly_if_it_lacks_a_write_that_a_witness_has_heard_of()
    {
        var verdicts = Enumerable.Range(0, 1000).Select(RunRandomHistory).ToList();
        Assert.InRange(verdicts.Count(isRefused => isRefused), 100, 900);
    }

    [Fact]
    public void A_copy_that_lacks_one_write_is_still_refused_after_many_starts_and_writes()
    {
        var copy = Start(NewDisk);
        _witness.Add(Id(1), Write(copy).Report);
        for (var starts = 0; starts < DiskHistory.MaxRuns; starts++)
        {
            copy = Write(Start(copy));
            _witness.Add(copy.Mark);
            Assert.NotNull(Ask(copy, _witness).Lacks);
        }

        Assert.Equal(DiskEvidence.MaxMarksPerDisk, _witness.MarksOf(Id(1)).Count);
    }

    [Fact]
    public void A_witness_that_was_away_for_longer_than_the_history_confirms_a_correct_disk()
    {
        var disk = Write(Start(NewDisk));
        _witness.Add(Id(1), disk.Report);
        for (var starts = 0; starts < 2 * DiskHistory.MaxRuns; starts++)
            disk = Start(disk);

        Assert.True(Ask(disk, _witness).TryAdmit(Three, now: 0));
        Assert.Equal(DiskHistory.MaxRuns, disk.History.Starts.Length);
    }

    [Fact]
    public void A_run_that_the_history_does_not_record_is_checked_by_its_write_position()
    {
        var snapshot = Start(NewDisk);
        var original = Write(snapshot);
        _witness.Add(new KnownMark(Id(1), Generation: 0, original.Report.Mark));
        var unrecorded = NewDisk.History with { CompleteFrom = 2 };

        Assert.False(Ask(Start(original with { History = unrecorded }), _witness).IsRefused);
        Assert.True(Ask(Start(snapshot with { History = unrecorded }), _witness).IsRefused);
    }

    [Fact]
    public void A_peer_that_returns_late_exposes_an_outdated_disk_copy_and_the_others_learn_of_the_fork()
    {
        var snapshot = Start(NewDisk);
        _witness.Add(Id(1), Start(Start(snapshot)).Report);
        var copy = Start(snapshot);
        var peer = Ask(Start(NewDisk), new DiskEvidence(), node: 3);
        var admission = Ask(copy, peer.Evidence);
        Assert.True(admission.TryAdmit(Three, now: 0));

        admission.Hear(Member(2), UnadmittedPeer, _witness.Marks, copy.Synced);
        peer.Hear(Member(1), admission.Report(copy.Synced), admission.Marks, synced: 0);

        Assert.EndsWith("according to n2", admission.Lacks, StringComparison.Ordinal);
        Assert.Equal([Id(1)], peer.Evidence.Forked);
    }

    [Fact]
    public void The_original_disk_can_return_if_its_outdated_copy_never_voted()
    {
        var snapshot = Start(NewDisk);
        var original = Write(snapshot);
        _witness.Add(Id(1), original.Report);
        var copy = Start(snapshot);
        var refused = Ask(copy, _witness);
        _witness.Add(Id(1), refused.Report(copy.Synced));

        Assert.False(refused.TryAdmit(Three, now: 0));
        Assert.Empty(_witness.Forked);
        Assert.True(Ask(Start(original), _witness).TryAdmit(Three, now: 0));
    }

    [Fact]
    public void A_machine_that_is_rolled_back_with_its_memory_is_refused()
    {
        var snapshot = Start(NewDisk);
        _witness.Add(Write(snapshot).Mark);
        _witness.Add(snapshot.Mark);
        Assert.NotNull(Ask(snapshot, _witness).Lacks);
    }

    [Fact]
    public void Accepting_data_loss_discards_earlier_disk_positions_but_later_ones_are_still_checked()
    {
        var snapshot = Start(NewDisk);
        var abandoned = Start(Start(Start(snapshot)));
        _witness.Add(abandoned.Mark);
        var accepted = Start(snapshot with { History = snapshot.History with { Generation = 1 } });
        Assert.Null(Ask(Start(accepted), _witness).Lacks);

        _witness.Add(Id(1), Write(accepted).Report);
        _witness.Add(abandoned.Mark);

        Assert.Empty(_witness.Forked);
        Assert.NotNull(Ask(Start(accepted), _witness).Lacks);
        Assert.NotNull(Ask(Start(abandoned), _witness).Lacks);
    }

    [Fact]
    public void A_process_waits_while_a_peer_reaches_another_one_with_its_disk()
    {
        var admission = Ask(Start(NewDisk), _witness);
        admission.SuspectOtherProcess(now: 0);
        Assert.False(admission.TryAdmit(Three, DiskAdmission.OtherProcessLifetime - 1));
        Assert.True(admission.TryAdmit(Three, DiskAdmission.OtherProcessLifetime));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Of_two_processes_with_one_disk_exactly_one_stays(bool isSecondVoting)
    {
        var first = Ask(Start(NewDisk), _witness);
        var second = Ask(Start(NewDisk), _witness);
        if (isSecondVoting)
            second.TryAdmit(Three, now: 0);

        first.MeetOtherProcess("second", second.Report(1), now: 0);
        second.MeetOtherProcess("first", first.Report(1), now: 0);

        Assert.Equal(isSecondVoting, first.IsRefused);
        Assert.Equal(!isSecondVoting, second.IsRefused);
    }

    [Fact]
    public void A_replica_stops_voting_when_it_is_refused()
    {
        var cluster = new TestCluster(members: 3) { Drop = Isolated(2) };
        Assert.Equal(OutcomeKind.Done, cluster.Run(1, RegisterCommand.Increment(1)).Kind);
        cluster[3].Replica.Distrust();
        Assert.NotEqual(OutcomeKind.Done, cluster.Run(1, RegisterCommand.Increment(1)).Kind);
    }

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(true, true, false)]
    [InlineData(false, false, false)]
    public void A_process_that_reopens_its_admitted_disk_needs_no_peer_unless_that_disk_has_been_replaced(
        bool wasAdmitted, bool isOldCopy, bool isAdmitted)
    {
        var copy = Start(NewDisk);
        var closed = Write(copy);
        var previous = Ask(closed, _witness);
        if (wasAdmitted)
            Assert.True(previous.TryAdmit(Three, now: 0));
        var reopened = Start(isOldCopy ? copy : closed);
        var admission = new DiskAdmission(Id(1), reopened.History, new DiskEvidence(), acceptsLoss: false);

        admission.Follow(previous, closed.Synced, reopened.Synced);

        Assert.Equal(isAdmitted, admission.TryAdmit(Three, now: 0));
    }

    private static DiskAdmission Ask(Disk disk, DiskEvidence witness, int node = 1)
    {
        var admission = new DiskAdmission(Id(node), disk.History, new DiskEvidence(), acceptsLoss: false);
        admission.Hear(Member(2), UnadmittedPeer, witness.Marks, disk.Synced);
        admission.Confirm(Member(2));
        return admission;
    }

    /// <summary>Restarts and restores a disk, while its positions reach peers late, twice or relayed. Returns the last verdict.</summary>
    private bool RunRandomHistory(int seed)
    {
        var random = new Random(seed);
        DiskEvidence[] witnesses = [new(), new()];
        HashSet<ulong>[] heardOf = [[], []];
        List<Disk> past = [Start(NewDisk)];
        var wasRestored = false;
        for (var step = 0; step < 40; step++)
        {
            var disk = past[^1];
            var earlier = past[random.Next(past.Count)];
            var index = random.Next(2);
            switch (random.Next(7))
            {
                case 0:
                    past.Add(Write(disk));
                    break;
                case 1:
                    // A start that fails early raises only the count in the identity file.
                    past.Add(Start(disk with { Incarnation = disk.Incarnation + random.Next(3) }));
                    break;
                case 2 when seed % 2 == 0:
                    past.Add(Start(earlier));
                    wasRestored = true;
                    break;
                case 3:
                    witnesses[index].Add(earlier.Mark);
                    heardOf[index].UnionWith(earlier.Writes);
                    break;
                case 4:
                    witnesses[index].Add(Id(1), earlier.Report);
                    heardOf[index].UnionWith(earlier.Writes);
                    break;
                case 5:
                    witnesses[1 - index].Marks.ToList().ForEach(witnesses[index].Add);
                    heardOf[index].UnionWith(heardOf[1 - index]);
                    break;
            }

            var lacksWrite = !heardOf[index].IsSubsetOf(past[^1].Writes);
            Assert.True(lacksWrite == Ask(past[^1], witnesses[index]).IsRefused, $"Seed {seed}, step {step}: lacks a write: {lacksWrite}");
            Assert.True(wasRestored || !witnesses[index].Forked.Any(), $"Seed {seed}, step {step}: a correct disk is called forked");
        }

        return Ask(past[^1], witnesses[0]).IsRefused;
    }

    private Disk Start(Disk disk)
    {
        var run = new DiskMark(disk.Incarnation + 1, ++_lastId, disk.Synced);
        return Write(new Disk(disk.History.With(run), run.Incarnation, disk.Writes));
    }

    private Disk Write(Disk disk) => disk with { Writes = disk.Writes.Add(++_lastId) };

    /// <summary>Each write has a unique ID, which the code under test never sees.</summary>
    private sealed record Disk(DiskHistory History, long Incarnation, ImmutableList<ulong> Writes)
    {
        public ulong Synced => (ulong)Writes.Count;

        public DiskReport Report => new(History, Synced, WasAdmitted: true, IsOldCopy: false);

        public KnownMark Mark => new(Id(1), History.Generation, Report.Mark);
    }
}
