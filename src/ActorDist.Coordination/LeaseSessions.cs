using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using Akka.Configuration;
using Akka.Coordination;
using Akka.Event;

namespace ActorDist.Coordination;

/// <summary>
/// Opens, renews and closes the lock sessions of all leases with the same settings. Each acquisition has its own session. If its outcome
/// is unknown, the session ends, so a request that arrives late cannot leave the lock with a session that is still being renewed.
/// </summary>
internal sealed class LeaseSessions
{
    private const int RenewalBatch = 50;
    private static readonly TimeSpan ForgetAfter = TimeSpan.FromHours(1);

    /// <summary>The sessions that may be open in the cluster, including ended ones whose closing is not confirmed.</summary>
    private readonly ConcurrentDictionary<string, LeaseSession> _sessions = new(StringComparer.Ordinal);
    private readonly Func<IEnumerable<ILockNode>> _nodes;
    private readonly HedgedRequests _requests;
    private readonly TimeoutSettings _timeouts;
    private readonly ILoggingAdapter _log;

    public LeaseSessions(ActorSystem system, TimeoutSettings timeouts, Func<IEnumerable<ILockNode>> nodes)
    {
        if (timeouts.HeartbeatTimeout < TimeSpan.FromMilliseconds(500) || timeouts.HeartbeatTimeout > TimeSpan.FromDays(1))
            throw new ConfigurationException($"The lease's heartbeat-timeout must be from 500ms to 24h; it is {timeouts.HeartbeatTimeout}.");
        if (timeouts.HeartbeatInterval.TotalMilliseconds < 10 || timeouts.OperationTimeout.TotalMilliseconds < 10)
            throw new ConfigurationException($"The lease's heartbeat-interval and lease-operation-timeout must be at least 10ms: {timeouts}.");
        (_nodes, _timeouts, _log) = (nodes, timeouts, Logging.GetLogger(system, typeof(ActorDistLease)));
        _requests = new HedgedRequests(nodes, new[] { timeouts.OperationTimeout / 10, timeouts.HeartbeatTimeout / 20 }.Min());
        var timer = new Timer(_ => Renew(), state: null, timeouts.HeartbeatInterval, timeouts.HeartbeatInterval);
        system.RegisterOnTermination(timer.Dispose);
    }

    /// <summary>The holder gives a lease up this long before the cluster may, so that its actors can stop and clocks may drift.</summary>
    public TimeSpan Margin => _timeouts.HeartbeatTimeout / 10;

    /// <summary>Limits concurrent operations of shards. Other leases do not queue: the resolver downs its side if it times out.</summary>
    public SemaphoreSlim ShardSlots { get; } = new(64);

    /// <summary>The sessions on a kind of node that may be closed once the actor system has ended.</summary>
    public IEnumerable<string> Unreleased<TNode>() => _nodes().OfType<TNode>().Any()
        ? _sessions.Values.Where(session => !session.OutlivesActors).Select(session => session.Id)
        : [];

    /// <returns>The session and its fencing token, or null if the lock is taken.</returns>
    public async Task<(LeaseSession Session, long Token)?> AcquireAsync(string name, string owner, CancellationToken deadline)
    {
        // Check first whether the lease is held. Akka polls a taken lease, and a read is cheaper than opening a session each time.
        if (await _requests.SendAsync((node, stop) => node.IsHeldAsync(name, stop), deadline))
            return null;
        var (sentAt, id) = await _requests.SendAsync(
            async (node, stop) => (Stopwatch.GetTimestamp(), await node.OpenAsync(_timeouts.HeartbeatTimeout, owner, stop)), deadline);
        var session = _sessions[id] = new LeaseSession(id, _timeouts.HeartbeatTimeout - Margin, sentAt);
        try
        {
            if (await _requests.SendAsync((node, stop) => node.AcquireAsync(name, id, owner, stop), deadline) is { } token)
                return session.IsLive ? (session, token) : throw new LeaseException($"The lease {name} expired while it was being acquired.");
        }
        catch
        {
            Abandon(session);
            throw;
        }

        Abandon(session);
        return null;
    }

    /// <summary>Frees the session's lock.</summary>
    public Task CloseAsync(LeaseSession session, CancellationToken deadline) => _requests.SendAsync(
        async (node, stop) =>
        {
            await node.CloseAsync(session.Id, stop);
            return _sessions.TryRemove(session.Id, out _);
        },
        deadline);

    /// <summary>Closes a session in the background, until it would have expired anyway.</summary>
    public void Abandon(LeaseSession session)
    {
        session.End("it was released");
        _ = InBackgroundAsync("release a lease", _timeouts.HeartbeatTimeout, async deadline =>
        {
            await ShardSlots.WaitAsync(deadline);
            try
            {
                await CloseAsync(session, deadline);
            }
            finally
            {
                ShardSlots.Release();
            }
        });
    }

    private void Renew()
    {
        foreach (var ended in _sessions.Where(each => each.Value.SinceRenewal > _timeouts.HeartbeatTimeout + ForgetAfter))
            _sessions.TryRemove(ended);

        // Sessions with a common prefix share a register, so a sorted batch takes few writes.
        var timeout = new[] { _timeouts.HeartbeatInterval, _timeouts.OperationTimeout }.Max();
        var live = _sessions.Values.Where(session => session.IsLive);
        foreach (var batch in live.OrderBy(session => session.Id, StringComparer.Ordinal).Chunk(RenewalBatch))
            _ = InBackgroundAsync($"renew {batch.Length} leases", timeout, deadline => RenewAsync(batch, deadline));
    }

    private async Task RenewAsync(LeaseSession[] batch, CancellationToken deadline)
    {
        var (sentAt, lost) = await _requests.SendAsync(
            async (node, stop) => (Stopwatch.GetTimestamp(), await node.RenewAsync([.. batch.Select(each => each.Id)], stop)), deadline);
        foreach (var session in batch)
        {
            if (lost.Contains(session.Id, StringComparer.Ordinal))
                session.End($"the cluster has ended its session {session.Id}");
            else
                session.Renewed(sentAt);
        }
    }

    private async Task InBackgroundAsync(string action, TimeSpan timeout, Func<CancellationToken, Task> run)
    {
        using var deadline = new CancellationTokenSource(timeout);
        try
        {
            await run(deadline.Token);
        }
        catch (Exception e) when (e is LeaseException or OperationCanceledException)
        {
            _log.Warning("Could not {0}: {1}", action, e.Message);
        }
    }
}
