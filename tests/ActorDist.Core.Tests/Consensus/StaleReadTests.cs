using System.Text;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>Once a register is no longer written, its stale reads must catch up.</summary>
public sealed class StaleReadTests
{
    private const long SaveAfter = 1000, RepairAfter = 3000;

    private readonly TestCluster _cluster = new(customize: (_, options) => options with { SaveChosenAfter = SaveAfter, RepairAfter = RepairAfter, ChosenMarks = 8 });

    [Fact]
    public void After_a_restart_a_stale_read_returns_an_idle_register_without_help_from_peers()
    {
        Increment();
        Increment();
        Rest();
        _cluster.Restart(_cluster[3]);
        _cluster.Drop = Isolated(3);

        Assert.Equal("2", Stale());
        Assert.True(_cluster[3].Store.Load(Key, out _)!.ChosenState.IsEmpty);
    }

    [Fact]
    public void A_stale_read_returns_an_idle_register_after_its_chosen_mark_was_evicted()
    {
        var keys = Keys(300);
        foreach (var key in keys)
            Increment(key);
        Rest();
        _cluster.Drop = Isolated(3);

        Assert.All(keys, key => Assert.Equal("1", Stale(key)));
    }

    [Fact]
    public void LargeRegisters_AreSavedAMebibyteAtATime()
    {
        foreach (var key in Keys(40))
            _cluster.Reply(1, RegisterCommand.Put(new byte[62 * 1024]), key);
        List<long> savedAt = [];
        _cluster[1].Store.Saved = _ => savedAt.Add(_cluster.Now);

        _cluster.RunUntil(() => savedAt.Count == 40);

        Assert.Equal(16, savedAt.CountBy(at => at).Max(together => together.Value));
    }

    [Fact]
    public void A_busy_register_gets_no_extra_write_for_its_chosen_mark()
    {
        var (saves, changes) = (0, 0);
        Increment();
        _cluster[3].Store.Saved = _ => saves++;
        for (var end = _cluster.Now + 3 * SaveAfter; _cluster.Now < end; changes++)
        {
            Increment();
            Pass(SaveAfter / 2);
        }

        Assert.Equal(changes, saves);
    }

    [Fact]
    public void A_busy_replica_postpones_saving_its_chosen_marks()
    {
        Increment();
        for (var end = _cluster.Now + 2 * SaveAfter; _cluster.Now < end; Pass(100))
        {
            foreach (var key in Keys(300))
                _cluster.Reply(1, RegisterCommand.Increment(1), key);
        }

        Assert.False(IsSavedAsChosen());
        Rest();
        Assert.True(IsSavedAsChosen());

        bool IsSavedAsChosen() => _cluster[3].Store.Load(Key, out _) is { } record && record.Chosen == record.Accepted;
    }

    [Fact]
    public void A_stale_read_repairs_a_chosen_mark_that_a_restart_lost()
    {
        Increment();
        Increment();
        _cluster.Restart(_cluster[3]);

        Assert.Equal("1", Stale());
        Assert.Equal("2", Stale());
    }

    [Fact]
    public void A_stale_read_catches_up_with_a_missed_write_once_its_state_is_old()
    {
        Increment();
        Assert.Equal("1", Stale());
        _cluster.Drop = Isolated(3);
        Increment();
        _cluster.Drop = _ => false;
        Assert.Equal(["1", "1"], [Stale(), Stale()]);

        Pass(RepairAfter);

        Assert.Equal(["1", "2"], [Stale(), Stale()]);
    }

    [Fact]
    public void A_recently_confirmed_value_or_absence_needs_no_read_repair()
    {
        var never = new RegisterKey("register/never");
        Increment();
        Assert.Null(Stale(never));
        Rest();
        _cluster.Sent.Clear();

        Assert.Equal(["1", null], [Stale(), Stale(never)]);
        Assert.Empty(_cluster.Sent);
    }

    [Fact]
    public void Read_repair_is_limited_to_a_hundred_registers_per_second()
    {
        foreach (var key in Keys(150))
            Stale(key);

        Assert.Equal(100, _cluster.Sent.Select(sent => sent.Message).OfType<Read>().Select(read => read.Key).Distinct().Count());
    }

    [Fact]
    public void A_full_disk_gets_no_background_writes()
    {
        Increment();
        _cluster.Drop = Isolated(3);
        var missed = new RegisterKey("register/missed");
        Increment(missed);
        _cluster.Drop = _ => false;
        _cluster[3].Store.IsFull = true;
        _cluster[3].Store.Saved = record => Assert.Fail($"saved: {record}");

        Assert.Null(Stale(missed));
        _cluster.RunUntil(() => _cluster[1].Replica.NextWake == long.MaxValue);

        Assert.Null(Stale(missed));
    }

    private static RegisterKey[] Keys(int count) => [.. Enumerable.Range(0, count).Select(i => new RegisterKey($"register/k{i}"))];

    /// <summary>Run until the other replicas are notified that the write is chosen.</summary>
    private void Increment(RegisterKey? key = null)
    {
        var sent = _cluster.Sent.Count;
        _cluster.Reply(1, RegisterCommand.Increment(1), key);
        _cluster.RunUntil(() => _cluster.Sent.Skip(sent).Any(envelope => envelope.Message is ChosenNotice));
        _cluster.DeliverAll();
    }

    /// <summary>Time advances only while a timer is pending, so start a read that gets no replies.</summary>
    private void Pass(long time)
    {
        _cluster.Drop = Isolated(2);
        var waiting = _cluster.Begin(2, RegisterCommand.Get(), patience: time);
        _cluster.RunUntil(() => waiting() is not null);
        _cluster.Drop = _ => false;
    }

    private void Rest() => _cluster.RunUntil(() => _cluster.Nodes.TrueForAll(node => node.Replica.NextWake == long.MaxValue));

    /// <summary>A stale read on the third replica. Any read repair that it starts is completed too.</summary>
    private string? Stale(RegisterKey? key = null)
    {
        var reply = RegisterReply.Decode(_cluster.Run(3, RegisterCommand.Get(), purpose: RequestPurpose.StaleRead, key: key).Reply);
        _cluster.DeliverAll();
        return reply.Status == RegisterStatus.Ok ? Encoding.UTF8.GetString(reply.Value.Span) : null;
    }
}
