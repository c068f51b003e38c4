using System.Text;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Xunit;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Tests.Consensus.TestCluster;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>Stale reads of a register that nobody changes any more do not stay behind.</summary>
public sealed class StaleReadTests
{
    private const long SaveAfter = 1000, RepairAfter = 3000;

    private readonly TestCluster _cluster = new(customize: (_, options) => options with { SaveChosenAfter = SaveAfter, RepairAfter = RepairAfter, ChosenMarks = 8 });

    [Fact]
    public void WhatHasRested_IsShownAfterARestart_WithoutAnybodyElse()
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
    public void WhatHasRested_IsShownThoughItsMarkIsLost()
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
    public void ARegisterInUse_IsNotWrittenOnceMore()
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
    public void ABusyReplica_SavesWhatHasRestedOnlyAfterwards()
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
    public void WhatWasNotSavedBeforeARestart_IsShownByTheNextRead()
    {
        Increment();
        Increment();
        _cluster.Restart(_cluster[3]);

        Assert.Equal("1", Stale());
        Assert.Equal("2", Stale());
    }

    [Fact]
    public void AChangeThatWasMissed_IsShownOnceWhatIsKnownIsOld()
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
    public void WhatIsKnownToBeCurrent_OrNotToExist_IsNotAskedFor()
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
    public void ManyRegisters_AreAskedForAHundredASecond()
    {
        foreach (var key in Keys(150))
            Stale(key);

        Assert.Equal(100, _cluster.Sent.Select(sent => sent.Message).OfType<Read>().Select(read => read.Key).Distinct().Count());
    }

    [Fact]
    public void AFullDisk_GetsNothingThatNobodyWaitsFor()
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

    /// <summary>Until the others are told that it is chosen.</summary>
    private void Increment(RegisterKey? key = null)
    {
        var sent = _cluster.Sent.Count;
        _cluster.Reply(1, RegisterCommand.Increment(1), key);
        _cluster.RunUntil(() => _cluster.Sent.Skip(sent).Any(envelope => envelope.Message is ChosenNotice));
        _cluster.DeliverAll();
    }

    /// <summary>Time passes only while something waits for it: here a read that nobody answers.</summary>
    private void Pass(long time)
    {
        _cluster.Drop = Isolated(2);
        var waiting = _cluster.Begin(2, RegisterCommand.Get(), patience: time);
        _cluster.RunUntil(() => waiting() is not null);
        _cluster.Drop = _ => false;
    }

    private void Rest() => _cluster.RunUntil(() => _cluster.Nodes.TrueForAll(node => node.Replica.NextWake == long.MaxValue));

    /// <summary>At the third replica; what it asks the others for afterwards is answered.</summary>
    private string? Stale(RegisterKey? key = null)
    {
        var reply = RegisterReply.Decode(_cluster.Run(3, RegisterCommand.Get(), purpose: RequestPurpose.StaleRead, key: key).Reply);
        _cluster.DeliverAll();
        return reply.Status == RegisterStatus.Ok ? Encoding.UTF8.GetString(reply.Value.Span) : null;
    }
}
