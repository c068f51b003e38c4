using System.Security.Cryptography;
using System.Text;
using Akka.Actor;
using Akka.Configuration;
using Akka.Coordination;
using Akka.Event;

namespace ActorDist.Coordination;

/// <summary>
/// An Akka.Coordination lease on a lock of an ActorDist cluster. The holder is this object, not its owner name: a process that restarts
/// under the same address waits for the lease of its predecessor to expire.
/// </summary>
public class ActorDistLease : Lease
{
    private const int MaxNameBytes = 256;
    private const int MaxOwnerLength = 64;

    private readonly Lock _lock = new();
    private readonly ActorSystem _system;
    private readonly LeaseSessions _sessions;
    private readonly SemaphoreSlim? _slots;
    private readonly string _owner;
    private Task _pending = Task.CompletedTask;
    private LeaseSession? _session;
    private (Action<Exception> Callback, Task Acquired)? _listener;
    private int _releases;
    private long _token;

    /// <summary>Called by <see cref="LeaseProvider"/>.</summary>
    /// <exception cref="ConfigurationException">A setting is invalid.</exception>
    public ActorDistLease(LeaseSettings settings, ExtendedActorSystem system)
        : this(settings, system, HttpLockNode.Connect)
    {
    }

    internal ActorDistLease(LeaseSettings settings, ActorSystem system, Func<ActorSystem, Config, Func<IEnumerable<ILockNode>>> connect)
        : base(settings)
    {
        var name = settings.LeaseName;
        (_system, _sessions) = (system, LeaseRegistry.Get(system).SessionsOf(settings, connect));
        _slots = name.StartsWith($"{system.Name}-shard-", StringComparison.Ordinal) ? _sessions.ShardSlots : null;
        _owner = string.Concat(settings.OwnerName.Take(MaxOwnerLength).Select(letter => letter is >= ' ' and <= '~' ? letter : '?'));
        var bytes = Encoding.UTF8.GetBytes(name);
        LockName = bytes.Length > MaxNameBytes || name is "" or "." or ".." || name.Any(char.IsControl)
            ? $"lease-{Convert.ToHexStringLower(SHA256.HashData(bytes))}"
            : name;
    }

    /// <summary>The lock's name in the cluster. It is the lease's name, or a hash if that is unprintable or longer than 256 bytes.</summary>
    public string LockName { get; }

    /// <summary>
    /// The token of this holder's latest grant, or 0 before the first. Each grant of a lease has a higher token than all earlier ones.
    /// It stays after the lease is lost, so that the protected resource can reject it.
    /// </summary>
    public long FencingToken => Volatile.Read(ref _token);

    /// <summary>The last operation that was requested.</summary>
    internal Task Pending => Volatile.Read(ref _pending);

    /// <inheritdoc/>
    public override Task<bool> Acquire() => Acquire(leaseLostCallback: null);

    /// <inheritdoc/>
    public override Task<bool> Acquire(Action<Exception>? leaseLostCallback)
    {
        lock (_lock)
        {
            var releases = _releases;
            return Enqueue((acquired, deadline) => AcquireAsync(leaseLostCallback, acquired, releases, deadline));
        }
    }

    /// <summary>Gives the lease up. <see cref="CheckLease"/> is false from now on, and the lost callback is not called.</summary>
    /// <returns>
    /// True, also if it was not held. The task fails with a <see cref="LeaseException"/> if the cluster did not confirm.
    /// A shard's lease returns at once, and frees the lock in the background.
    /// </returns>
    public override Task<bool> Release()
    {
        lock (_lock)
        {
            var session = _session;
            (_session, _listener, _releases) = (null, null, _releases + 1);
            session?.End("it was released");
            session?.OutlivesActors = false;
            var released = Enqueue(async (_, deadline) =>
            {
                if (session is not null)
                    await _sessions.CloseAsync(session, deadline);
                return true;
            });
            if (session is not null)
            {
                _ = released.ContinueWith(
                    _ => _sessions.Abandon(session), CancellationToken.None, TaskContinuationOptions.OnlyOnFaulted, TaskScheduler.Default);
            }

            // For a shard, report success without waiting. A stopping shard blocks its thread on this task, and hundreds of them would
            // starve the thread pool that runs the releases.
            return _slots is null ? released : Task.FromResult(true);
        }
    }

    /// <inheritdoc/>
    public override bool CheckLease() => Volatile.Read(ref _session) is { IsLive: true };

    /// <summary>
    /// Runs an operation after the previous one, because Akka calls Acquire without waiting for an earlier Release. The caller holds the
    /// lock.
    /// </summary>
    private Task<bool> Enqueue(Func<Task, CancellationToken, Task<bool>> operation)
    {
        var (previous, timeout) = (_pending, Settings.TimeoutSettings.OperationTimeout);
        var result = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        _pending = result.Task;
        _ = Task.Run(RunAsync).ContinueWith(result.SetFromTask, TaskScheduler.Default);
        return result.Task;

        async Task<bool> RunAsync()
        {
            using var deadline = new CancellationTokenSource(timeout);
            await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var isDone = await AttemptAsync(deadline.Token);
            if (isDone || _slots is null)
                return isDone;

            // Retry shortly, because in a rebalance the last owner may still be releasing. After a failure, Akka would wait a whole
            // lease-retry-interval.
            await Task.Delay(timeout / 20, deadline.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return await AttemptAsync(deadline.Token);
        }

        async Task<bool> AttemptAsync(CancellationToken deadline)
        {
            var slot = _slots?.WaitAsync(deadline) ?? Task.CompletedTask;
            await slot.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (slot.IsCanceled)
                throw new LeaseTimeoutException($"The lease {Settings.LeaseName} waited {timeout.TotalSeconds} s behind those of other shards.");
            try
            {
                return await operation(result.Task, deadline);
            }
            finally
            {
                _slots?.Release();
            }
        }
    }

    private async Task<bool> AcquireAsync(Action<Exception>? callback, Task acquired, int releases, CancellationToken deadline)
    {
        LeaseSession? expired;
        lock (_lock)
        {
            if (releases != _releases)
                return false;
            if (CheckLease())
            {
                _listener = callback is null ? _listener : (callback, acquired);
                return true;
            }

            expired = _session;
        }

        if (expired is not null)
        {
            ReportLoss(expired, await expired.Ended);
            await _sessions.CloseAsync(expired, deadline);
            lock (_lock)
                _session = null;
        }

        if (await _sessions.AcquireAsync(LockName, _owner, deadline) is not var (session, token))
            return false;
        lock (_lock)
        {
            if (releases == _releases)
            {
                Volatile.Write(ref _token, token);
                session.OutlivesActors =
                    _slots is null && !Settings.LeaseName.StartsWith($"{_system.Name}-singleton-", StringComparison.Ordinal);
                (_session, _listener) = (session, callback is null ? null : (callback, acquired));
                LeaseRegistry.Get(_system).Granted[Settings.LeaseName] = this;
                _ = WatchAsync(session);
                return true;
            }
        }

        // Release was called in the meantime.
        session.End("it was released");
        await _sessions.CloseAsync(session, deadline);
        return false;
    }

    private async Task WatchAsync(LeaseSession session)
    {
        var reason = await session.Ended;
        Task acquired;
        lock (_lock)
            acquired = _listener?.Acquired ?? Task.CompletedTask;
        await acquired;

        // Delay the loss callback. The singleton manager gets the result of Acquire through a continuation, and ignores a loss that arrives
        // first.
        await Task.Delay(_sessions.Margin / 10, CancellationToken.None);
        ReportLoss(session, reason);
    }

    private void ReportLoss(LeaseSession session, string reason)
    {
        Action<Exception>? callback;
        lock (_lock)
        {
            if (_session != session)
                return;
            (callback, _listener) = (_listener?.Callback, null);
        }

        try
        {
            callback?.Invoke(new LeaseException($"The lease {Settings.LeaseName} was lost: {reason}."));
        }
        catch (Exception e)
        {
            _system.Log.Error(e, "The lost callback of the lease {0} failed", Settings.LeaseName);
        }
    }
}
