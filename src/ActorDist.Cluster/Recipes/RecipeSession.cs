using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Queueing;

namespace ActorDist.Cluster.Recipes;

/// <summary>
/// A session that this process renews until it is disposed. If the process dies, its grants are released after one lease.
/// </summary>
/// <remarks>
/// If the process is paused or partitioned for longer than the lease, <see cref="Lost"/> fires, but only once the process runs again. The
/// protected resource must therefore check each grant's fencing token.
/// </remarks>
public sealed class RecipeSession : IAsyncDisposable
{
    private const int RenewalsPerLease = 3;

    private readonly CancellationTokenSource _lost = new();
    private readonly IRecipes _recipes;
    private readonly SessionGrants _grants;
    private long _renewedAt;

    internal RecipeSession(IRecipes recipes, SessionId id, TimeSpan lease, long openedAt)
    {
        (_recipes, Id, Lease) = (recipes, id, lease);
        Lost = _lost.Token;
        _grants = new SessionGrants(recipes, id, Lost);
        Renewed(openedAt);
    }

    /// <summary>The session ID, which other processes may also use.</summary>
    public SessionId Id { get; }

    /// <summary>How long it lives without renewal.</summary>
    public TimeSpan Lease { get; }

    /// <summary>Cancelled when the session ends, or when its lease passes without a confirmed renewal.</summary>
    public CancellationToken Lost { get; }

    /// <summary>Whether it is time to renew it.</summary>
    internal bool IsDue => Stopwatch.GetElapsedTime(Volatile.Read(ref _renewedAt)) >= Lease / RenewalsPerLease;

    /// <summary>The partition members that have a running partitioner.</summary>
    internal ConcurrentDictionary<(string Partition, string Member), bool> Partitioners { get; } = new();

    /// <summary>Waits for a lock.</summary>
    /// <param name="name">The lock.</param>
    /// <param name="patience">The timeout, or <see cref="Timeout.InfiniteTimeSpan"/>.</param>
    /// <param name="cancellation">Ends the wait. A grant that came first is still returned.</param>
    /// <param name="contender">Identifies the holder within this session. Tasks that should wait for each other need different names.</param>
    /// <param name="reentrant">Whether a contender that holds the lock may acquire it again.</param>
    /// <returns>The grant, or null after the timeout.</returns>
    /// <exception cref="RecipeException">
    /// The contender already holds it, the request was rejected, the session has ended, or no majority answered. Existing grants stay.
    /// </exception>
    public Task<Grant?> LockAsync(
        string name, TimeSpan patience, CancellationToken cancellation, string contender = "", bool reentrant = false) =>
        _grants.AcquireAsync(LockMachine.KindName, name, Acquire(contender) with { Reentrant = reentrant }, patience, cancellation);

    /// <summary>Waits to read under a read-write lock.</summary>
    /// <inheritdoc cref="LockAsync"/>
    public Task<Grant?> ReadLockAsync(string name, TimeSpan patience, CancellationToken cancellation, string contender = "") =>
        _grants.AcquireAsync(ReadWriteLockMachine.KindName, name, Acquire(contender), patience, cancellation);

    /// <summary>Waits to write under a read-write lock.</summary>
    /// <inheritdoc cref="LockAsync"/>
    public Task<Grant?> WriteLockAsync(string name, TimeSpan patience, CancellationToken cancellation, string contender = "") =>
        _grants.AcquireAsync(ReadWriteLockMachine.KindName, name, Acquire(contender) with { Number = 1 }, patience, cancellation);

    /// <summary>Waits for permits of a semaphore.</summary>
    /// <inheritdoc cref="LockAsync"/>
    /// <param name="limit">The total number of permits.</param>
    /// <param name="permits">The number to acquire.</param>
#pragma warning disable CS1573 // The other parameters are LockAsync's.
    public Task<Grant?> PermitsAsync(
        string name, int limit, int permits, TimeSpan patience, CancellationToken cancellation, string contender = "") =>
        _grants.AcquireAsync(
            SemaphoreMachine.KindName, name, Acquire(contender) with { Limit = limit, Number = permits }, patience, cancellation);

    /// <summary>Waits to become the leader. The grant's token is the term.</summary>
    /// <inheritdoc cref="LockAsync"/>
    /// <param name="value">The value to publish as the leader, such as an address.</param>
    public Task<Grant?> CampaignAsync(
        string name, ReadOnlyMemory<byte> value, TimeSpan patience, CancellationToken cancellation, string contender = "") =>
        _grants.AcquireAsync(ElectionMachine.KindName, name, Acquire(contender) with { Data = value }, patience, cancellation);
#pragma warning restore CS1573

    /// <summary>Joins a group.</summary>
    /// <param name="group">The group.</param>
    /// <param name="member">A name that is unique in the group.</param>
    /// <param name="value">The value to publish, such as an address.</param>
    public Task<RecipeResult> JoinAsync(string group, string member, ReadOnlyMemory<byte> value) => _recipes.ExecuteAsync(
        GroupMachine.KindName, group, new RecipeCommand(RecipeOperation.Join) { Session = Id.ToString(), Name = member, Data = value });

    /// <summary>Leaves a group.</summary>
    /// <inheritdoc cref="JoinAsync"/>
    public Task<RecipeResult> LeaveAsync(string group, string member) => _recipes.ExecuteAsync(
        GroupMachine.KindName, group, new RecipeCommand(RecipeOperation.Leave) { Session = Id.ToString(), Name = member });

    /// <summary>Enters a double barrier and waits until enough members have entered.</summary>
    /// <param name="name">The barrier.</param>
    /// <param name="member">A name that is unique in the barrier.</param>
    /// <param name="count">The number of members required.</param>
    /// <param name="patience">The maximum wait.</param>
    /// <param name="cancellation">Cancels the wait.</param>
    public Task<RecipeResult> EnterAsync(string name, string member, int count, TimeSpan patience, CancellationToken cancellation) =>
        _recipes.ExecuteAsync(
            DoubleBarrierMachine.KindName,
            name,
            new RecipeCommand(RecipeOperation.Join) { Session = Id.ToString(), Name = member, Number = count },
            idempotencyKey: null,
            patience,
            cancellation);

    /// <summary>Leaves a double barrier and waits until all have.</summary>
    /// <inheritdoc cref="EnterAsync"/>
    public Task<RecipeResult> LeaveAsync(string name, string member, TimeSpan patience, CancellationToken cancellation) =>
        _recipes.ExecuteAsync(
            DoubleBarrierMachine.KindName,
            name,
            new RecipeCommand(RecipeOperation.Leave) { Session = Id.ToString(), Name = member },
            idempotencyKey: null,
            patience,
            cancellation);

    /// <summary>Takes the first item of a work queue, waiting if the queue is empty.</summary>
    /// <returns>The item and the token needed to acknowledge it, or <see cref="RecipeStatus.Empty"/> after the timeout.</returns>
    public Task<RecipeResult> TakeAsync(string queue, TimeSpan patience, CancellationToken cancellation) => _recipes.ExecuteAsync(
        WorkQueueMachine.KindName,
        queue,
        new RecipeCommand(RecipeOperation.Take) { Session = Id.ToString() },
        idempotencyKey: null,
        patience,
        cancellation);

    /// <summary>Ends the session and releases everything that it holds.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            await _lost.CancelAsync();
        }
        finally
        {
            await _recipes.CloseAsync(Id);
        }
    }

    /// <summary>Records a successful renewal. The lease is measured from the time the request was sent.</summary>
    internal void Renewed(long sentAt)
    {
        Volatile.Write(ref _renewedAt, sentAt);
        var left = Lease - Stopwatch.GetElapsedTime(sentAt);
        if (left > TimeSpan.Zero && !_lost.IsCancellationRequested)
            _lost.CancelAfter(left);
        else
            End();
    }

    /// <summary>
    /// Signals that the session has ended. Callbacks run on the thread pool, so that one cannot stop the renewal of other sessions.
    /// </summary>
    internal void End() => _ = _lost.CancelAsync();

    private RecipeCommand Acquire(string contender) =>
        new(RecipeOperation.Acquire) { Session = Id.ToString(), Name = contender };
}
