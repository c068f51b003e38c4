using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Reconfiguring;
using static ActorDist.Core.Consensus.RegisterProtocol;
using static ActorDist.Core.Consensus.Repair.RepairProtocol;

namespace ActorDist.Core.Consensus.Repair;

/// <summary>
/// One pass over all keys that fetches the states which this replica lacks. A state that a majority reports is chosen, so it is stored
/// directly. Any other state may be left from a failed round. Copying it could make it look chosen, so it is written back by consensus.
/// </summary>
internal sealed class RepairScan(IReplicaPort port, Acceptor acceptor, RepairPages disk, ReplicaOptions options, uint peers)
    : IInternalClient
{
    /// <summary>
    /// These set the pause after a page, in milliseconds. It grows with the page's copies and write-backs, to leave most of the time to
    /// clients.
    /// </summary>
    private const int ShortestPause = 20, CopiesPerMillisecond = 4, WriteBacksPerMillisecond = 3;

    private readonly Dictionary<int, Page> _pages = [];
    private readonly HashSet<RegisterKey> _collected = [];
    private AskDifference? _question;
    private RegisterKey? _cursor;
    private uint _answered;
    private int _writingBack;
    private long _pause;

    public long StartedAt { get; } = port.Now;

    public long NextWake { get; private set; } = port.Now;

    /// <summary>The peers that have answered every page so far, as bits by position.</summary>
    public uint Peers { get; private set; } = peers;

    public bool IsOver { get; private set; }

    /// <summary>Whether a register could not be repaired, so that the pass proves nothing.</summary>
    public bool HasGaps { get; private set; }

    public long Repaired { get; private set; }

    private long Timeout => 10 * options.ResendAfter;

    public void Abort()
    {
        IsOver = true;
        HasGaps = true;
        NextWake = long.MaxValue;
    }

    /// <summary>Asks for the next page, or repeats the question to the peers that still answer comparisons.</summary>
    public void Wake(uint answering)
    {
        if (port.Now < NextWake)
            return;
        Peers &= answering;
        if (_question is null)
        {
            _pages.Clear();
            _collected.Clear();
            _question = disk.Question(new Stamp(options.Incarnation, port.Now), _cursor);
            _answered = 0;
        }

        NextWake = port.Now + Timeout;
        port.Send(Peers & ~_answered, _question);
        MergeIfComplete();
    }

    public void OnDifference(int member, Difference difference)
    {
        if (difference.Asked != _question?.Asked)
            return;
        _pages[member] = difference.Page;
        _answered |= 1u << member;
        MergeIfComplete();
    }

    /// <summary>
    /// An answer in flight may show the register from before its deletion. An answer to a later question cannot, because a tombstone is
    /// collected only after every replica has it.
    /// </summary>
    public void OnCollected(RegisterKey key) => _collected.Add(key);

    public void Completed(RegisterRequest request, in Outcome outcome)
    {
        if (IsOver)
            return;
        if (outcome is { Kind: OutcomeKind.Done, State: { } state })
            Store(new PagedRegister(request.Key, outcome.Ballot, state.Encode()));
        else
            HasGaps = true;
        _writingBack--;
        if (_writingBack == 0)
            EndPage();
    }

    private void MergeIfComplete()
    {
        if ((Peers & ~_answered) != 0)
            return;
        var merged = new MergedPages(_pages);
        var lacking = merged.Highest.Where(each => Lacks(each.Register)).ToList();
        var chosen = lacking.FindAll(each => port.Configuration.IsMajority(each.Holders));
        var inDoubt = lacking.FindAll(each => !port.Configuration.IsMajority(each.Holders));
        _question = null;
        _cursor = merged.Through;
        _writingBack = inDoubt.Count;
        _pause = ShortestPause + (chosen.Count / CopiesPerMillisecond) + (inDoubt.Count / WriteBacksPerMillisecond);
        NextWake = long.MaxValue;

        foreach (var (register, _) in chosen)
            Store(register);
        if (_writingBack == 0)
            EndPage();

        var deadline = port.Now + (3 * Timeout);
        foreach (var (register, holders) in inDoubt)
            port.Submit(new RegisterRequest(register.Key, RequestPurpose.WriteBack, Command: null, deadline, this) { Holders = holders });
    }

    private bool Lacks(PagedRegister register) =>
        !_collected.Contains(register.Key) && register.Accepted > acceptor.Peek(register.Key).Accepted;

    private void Store(PagedRegister chosen)
    {
        Repaired++;
        if (Lacks(chosen))
            acceptor.Learn(chosen);
        HasGaps |= Lacks(chosen);
    }

    private void EndPage()
    {
        IsOver = _cursor is null;
        NextWake = port.Now + _pause;
    }
}
