using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Sessions;
using Akka.Actor;
using Akka.Event;
using Akka.Util;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>
/// Expires sessions that were not renewed within their lease, and releases their grants. Rendezvous hashing over the reachable nodes
/// assigns each session group to one sweeper, and to a backup that looks less often. A reachable node may still be unable to sweep,
/// because its disk is hung or full.
/// </summary>
/// <remarks>
/// Concurrent or newly assigned sweepers are safe: an expiry names the renewal that it saw, and is rejected if a newer one exists. The
/// sweeper measures a lease on its own monotonic clock from when it first saw the renewal, so it never expires one early.
/// </remarks>
internal sealed class SessionSweeper : ReceiveActor, IWithTimers
{
    /// <summary>
    /// The number of sessions processed concurrently. Sequential processing over slow links would keep locks held long after their leases.
    /// </summary>
    private const int AtOnce = 64;

    /// <summary>
    /// The interval at which two nodes scan all recipes for ended sessions. A partition can delay an acquire until its session is
    /// forgotten, and only a scan finds such a holder.
    /// </summary>
    private const long ScanEveryMs = 30_000;

    /// <summary>The next regular scan is postponed by this multiple of a scan's duration, which bounds the cost with many recipes.</summary>
    private const int RestPerScanTime = 20;

    private const long BackupEveryMs = 5_000;

    /// <summary>By group, then by the session's number.</summary>
    private readonly Dictionary<string, Dictionary<long, Seen>> _seen = new(StringComparer.Ordinal);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly SessionGroupList _groups;
    private readonly SessionEnd _end;
    private readonly NodeDirectory _directory;
    private readonly TimeSpan _interval;
    private readonly TimeSpan _lateCopies;

    /// <summary>
    /// Ended sessions that need a scan because their key lists are incomplete. The value is true if the session can be removed afterwards.
    /// </summary>
    private readonly Dictionary<SessionId, bool> _toScan = [];

    private long _nextBackupAt;
    private Task _scan = Task.CompletedTask;
    private long _nextScanAt = Environment.TickCount64 + ScanEveryMs;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public SessionSweeper(
        SessionGroupList groups, SessionEnd end, NodeDirectory directory, RecipeSettings settings, RegisterSettings registers)
    {
        (_groups, _end, _directory, _interval) = (groups, end, directory, settings.SweepInterval);
        _lateCopies = 2 * registers.OperationTimeout;
        ReceiveAsync<Tick>(_ => SweepAsync());
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    public static Props Props(
        SessionGroupList groups, SessionEnd end, NodeDirectory directory, RecipeSettings settings, RegisterSettings registers) =>
        Akka.Actor.Props.Create(() => new SessionSweeper(groups, end, directory, settings, registers));

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartSingleTimer(nameof(Tick), Tick.Instance, _interval);

    private async Task SweepAsync()
    {
        try
        {
            var mayScan = _scan.IsCompleted;
            var groups = (await _groups.ReadAsync()).Where(group => RankOf(group) <= 1).ToHashSet(StringComparer.Ordinal);
            foreach (var group in _seen.Keys.Where(group => !groups.Contains(group)).ToArray())
                _seen.Remove(group);
            if (Environment.TickCount64 >= _nextBackupAt)
                _nextBackupAt = Environment.TickCount64 + BackupEveryMs;
            else
                groups.RemoveWhere(group => RankOf(group) > 0);
            await Task.WhenAll(groups.Select(SweepAsync));
            if (!mayScan)
                _nextScanAt += RestPerScanTime * (long)_interval.TotalMilliseconds;
            else if (_toScan.Count > 0 || (Environment.TickCount64 >= _nextScanAt && RankOf(group: "") <= 1))
                StartScan();
        }
        catch (Exception e) when (e is QuorumUnavailableException or StorageFailedException)
        {
            _log.Debug("Sessions were not swept: {Error}", e.Message);
        }
        finally
        {
            Timers.StartSingleTimer(nameof(Tick), Tick.Instance, _interval);
        }
    }

    /// <summary>
    /// Starts a scan in the background, so that it does not delay sweeps. If the scan is incomplete, a later sweep queues its sessions
    /// again.
    /// </summary>
    private void StartScan()
    {
        if (_scan.Exception is { } error)
            _log.Error(error, "The scan for locks of ended sessions failed and is being repeated");
        var due = _toScan.Where(one => _seen.GetValueOrDefault(one.Key.Group)?.ContainsKey(one.Key.Number) == true).ToArray();
        _toScan.Clear();
        _nextScanAt = Environment.TickCount64 + ScanEveryMs;
        _scan = Task.Run(async () =>
        {
            if (!await _end.ScanAsync(CancellationToken.None))
                return;
            foreach (var (id, _) in due.Where(one => one.Value))
                await ForgetAsync(id);
        });
    }

    private Task<RecipeReply?> ForgetAsync(SessionId id) =>
        _end.ExecuteAsync(id.Group, new RecipeCommand(RecipeOperation.Forget) { Number = id.Number });

    private async Task SweepAsync(string group)
    {
        if (await _end.ReadAsync(group) is not { } state)
            return;
        var now = Environment.TickCount64;
        _seen[group] = _seen.GetValueOrDefault(group, []).IntersectBy(state.Sessions.Select(session => session.Number), seen => seen.Key).ToDictionary();
        // Check live sessions first, because other clients may be waiting for their locks.
        foreach (var some in state.Sessions.OrderBy(session => session.HasEnded).Chunk(AtOnce))
            await Task.WhenAll(some.Select(session => LookAsync(new SessionId(group, session.Number), session, now)));
    }

    private async Task LookAsync(SessionId id, Session session, long now)
    {
        if (!_seen[id.Group].TryGetValue(id.Number, out var seen) || seen.Renewed != session.Renewed || seen.HasEnded != session.HasEnded)
        {
            _seen[id.Group][id.Number] = new Seen(session.Renewed, session.HasEnded, now);
            if (session is { HasEnded: true, HasUnlistedKeys: true })
                _toScan[id] = false;
            if (session.HasEnded)
                await _end.EvictAsync(id, session);
            return;
        }

        var age = TimeSpan.FromMilliseconds(now - seen.At);
        if (!session.HasEnded && age.TotalMilliseconds >= session.Lease)
        {
            var reply = await _end.ExecuteAsync(
                id.Group, new RecipeCommand(RecipeOperation.Expire) { Number = id.Number, Token = session.Renewed });
            if (reply is not { Status: RecipeStatus.Ok })
                return;
            _log.Info("Session {Session} of '{Owner}' was not renewed for {Lease} ms and has expired", id, session.Owner, session.Lease);
            await _end.EvictAsync(id);
        }
        else if (session.HasEnded && age >= _lateCopies && await _end.EvictAsync(id, session))
        {
            // Forget the session, after a scan if its key list is incomplete. If one of its commands arrives even later, the regular scan
            // undoes it.
            if (session.HasUnlistedKeys)
                _toScan[id] = true;
            else
                await ForgetAsync(id);
        }
    }

    /// <summary>
    /// 0 if this node is the group's sweeper, and 1 if it is the backup. Unreachable members are skipped, because they may have lost
    /// access to a majority.
    /// </summary>
    private int RankOf(string group)
    {
        var unreachable = _cluster.State.Unreachable.Select(member => member.Address.ToString());
        var reachable = _directory.Members.Select(node => node.Address).Except(unreachable, StringComparer.Ordinal);
        var ownWeight = WeightOf(_cluster.SelfAddress.ToString());
        return reachable.Count(address => WeightOf(address) > ownWeight);

        uint WeightOf(string address) => (uint)MurmurHash.StringHash($"{group}|{address}");
    }

    private sealed record Seen(long Renewed, bool HasEnded, long At);

    private sealed record Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
