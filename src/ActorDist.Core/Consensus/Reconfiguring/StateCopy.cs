using ActorDist.Core.Consensus.Accepting;
using static ActorDist.Core.Consensus.RegisterProtocol;

namespace ActorDist.Core.Consensus.Reconfiguring;

/// <summary>
/// Copies every register to this replica during a joint configuration, taking the highest state reported by a majority of the old set.
/// Pages are fetched under the joint epoch, which fences older rounds, so the copy cannot miss a chosen state. It proceeds in key order and
/// persists its cursor.
/// </summary>
internal sealed class StateCopy(IReplicaPort port, IAcceptorStore store, Acceptor acceptor, ReplicaOptions options) : IInternalClient
{
    private readonly Dictionary<int, Page> _pages = [];
    private readonly HashSet<RegisterKey> _writingBack = [];
    private readonly List<RegisterKey> _failedWriteBacks = [];
    private CopyProgress _progressAfterPage;
    private bool _isRunning;

    /// <summary>When <see cref="Wake"/> is due.</summary>
    public long NextWake { get; private set; } = long.MaxValue;

    public void ConfigurationChanged()
    {
        _pages.Clear();
        _writingBack.Clear();
        _failedWriteBacks.Clear();
        var configuration = port.Configuration;
        _isRunning = (configuration.MustCopy() & configuration.BitOf(options.Self)) != 0;
        NextWake = long.MaxValue;
        if (!_isRunning)
            return;
        if (store.Meta.Copy.Epoch != configuration.Epoch)
            port.SaveMeta(store.Meta with { Copy = new CopyProgress(configuration.Epoch, Cursor: null, Copied: 0, Done: false) });
        _isRunning = !store.Meta.Copy.Done;
        if (_isRunning)
            RequestMissing();
    }

    public void Wake()
    {
        if (port.Now >= NextWake)
            RequestMissing();
    }

    public void OnPage(int member, Page page)
    {
        if (!_isRunning || _writingBack.Count > 0 || page.After != store.Meta.Copy.Cursor)
            return;
        _pages[member] = page;

        // Fewer replicas might all have missed a chosen state.
        var senders = _pages.Keys.Aggregate(0u, (votes, sender) => votes | (1u << sender));
        if (!port.Configuration.IsOldMajority(senders))
            return;

        // A replica of the old set also waits for its own page, because it may hold a state that was never chosen and needs a write-back.
        if (port.Configuration.IsInOld(options.Self) && !_pages.ContainsKey(port.Configuration.IndexOf(options.Self)))
            return;
        Merge();
        if (_writingBack.Count == 0)
            Advance();
    }

    /// <inheritdoc/>
    public void Completed(RegisterRequest request, in Outcome outcome)
    {
        if (!_writingBack.Contains(request.Key))
            return;
        if (outcome.Kind != OutcomeKind.Done)
        {
            _failedWriteBacks.Add(request.Key);
            return;
        }

        _writingBack.Remove(request.Key);
        if (_writingBack.Count == 0)
            Advance();
    }

    /// <summary>Retries failed write-backs, or requests the next page if no write-back is pending.</summary>
    private void RequestMissing()
    {
        _pages.Clear();
        NextWake = port.Now + options.ResendAfter;
        if (_writingBack.Count > 0)
        {
            var failed = _failedWriteBacks.ToArray();
            _failedWriteBacks.Clear();
            foreach (var key in failed)
                port.Submit(WriteBackOf(key));
            return;
        }

        var configuration = port.Configuration;
        var oldSet = configuration.Old.Aggregate(0u, (votes, member) => votes | configuration.BitOf(member.Id));
        port.Send(oldSet, new Fetch(store.Meta.Copy.Cursor, options.PageRegisters));
    }

    /// <summary>
    /// Adopts the highest state of each register. A state that too few replicas report is also written back. It may have lost to a
    /// higher ballot whose promises leave with the old set, and its copies would then make it look chosen.
    /// </summary>
    private void Merge()
    {
        var floor = _pages.Values.Select(page => page.Floor).Aggregate(store.Meta.Floor, Floor.Max);
        if (floor != store.Meta.Floor)
            port.SaveMeta(store.Meta with { Floor = floor });
        var merged = new MergedPages(_pages);
        foreach (var (register, holders) in merged.Highest)
        {
            var isInDoubt = register.Accepted != Ballot.None && !port.Configuration.IsOldMajority(holders);
            var isAdopted = acceptor.Adopt(register);
            if (!isAdopted || (isInDoubt && options.Machines.TryGet(register.Key.Kind, out _)))
                _writingBack.Add(register.Key);
        }

        _progressAfterPage = store.Meta.Copy with
        {
            Cursor = merged.Through ?? store.Meta.Copy.Cursor,
            Copied = store.Meta.Copy.Copied + merged.Highest.Count,
            Done = merged.Through is null,
        };
        foreach (var key in _writingBack.ToArray())
            port.Submit(WriteBackOf(key));
    }

    private void Advance()
    {
        port.SaveMeta(store.Meta with { Copy = _progressAfterPage });
        _isRunning = !_progressAfterPage.Done;
        NextWake = long.MaxValue;
        if (_isRunning)
            RequestMissing();
    }

    private RegisterRequest WriteBackOf(RegisterKey key) =>
        new(key, RequestPurpose.WriteBack, Command: null, port.Now + 10 * options.ResendAfter, this);
}
