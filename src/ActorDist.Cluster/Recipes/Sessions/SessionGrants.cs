using System.Diagnostics;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>
/// The grants of one <see cref="RecipeSession"/>. The cluster cannot tell two calls of one contender apart, so they acquire one at a
/// time, and this class tracks which grants are in use. A re-entrant lock's depth in the cluster never falls below their number.
/// </summary>
internal sealed class SessionGrants(IRecipes recipes, SessionId session, CancellationToken lost)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);
    private static readonly RecipeResult Expired = new(OutcomeKind.Done, new RecipeReply(RecipeStatus.Expired));
    private static readonly RecipeResult NotHeld = new(OutcomeKind.Done, new RecipeReply(RecipeStatus.NotHeld));

    private readonly SharedEntries<ContenderKey, LocalContender> _contenders = new();
    private readonly Lock _gate = new();

    public async Task<Grant?> AcquireAsync(string kind, string name, RecipeCommand command, TimeSpan timeout, CancellationToken cancellation)
    {
        var (key, began) = (new ContenderKey(kind, name, command.Name), Stopwatch.GetTimestamp());
        timeout = Timeouts.ForTimer(timeout);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation, lost);
        var contender = _contenders.Enter(key);
        var hasTurn = false;
        Holding? held = null;
        try
        {
            hasTurn = await contender.Turn.WaitAsync(timeout, stop.Token);
            if (!hasTurn)
                return null;
            Task cleanUp;
            lock (_gate)
            {
                // Hold a reference during this call, so that a concurrent release does not also release the re-entrant acquisition that it
                // is about to make.
                (held, cleanUp) = (contender.Holding is { Users: > 0 } ? contender.Holding : null, contender.CleanUp);
                held?.Users += 1;
            }

            await cleanUp.WaitAsync(Left(), stop.Token);
            return await AcquireInTurnAsync(key, contender, held, command, Left(), stop.Token);
        }
        catch (TimeoutException)
        {
            return null;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            cancellation.ThrowIfCancellationRequested();
            throw new RecipeException($"{kind} {name}", Expired);
        }
        finally
        {
            if (held is not null)
                await LeaveAsync(key, contender, held, hasEntry: false);
            if (hasTurn)
                contender.Turn.Release();
            _contenders.Leave(key);
        }

        TimeSpan Left() => timeout == Timeout.InfiniteTimeSpan
            ? timeout
            : TimeSpan.FromTicks(Math.Max((timeout - Stopwatch.GetElapsedTime(began)).Ticks, 0));
    }

    private async Task<Grant?> AcquireInTurnAsync(
        ContenderKey key, LocalContender contender, Holding? held, RecipeCommand command, TimeSpan timeout, CancellationToken cancellation)
    {
        RecipeResult result;
        try
        {
            result = await recipes.ExecuteAsync(key.Kind, key.Name, command, idempotencyKey: null, timeout, cancellation);
        }
        catch (OperationCanceledException)
        {
            await CleanUpAsync(key, contender, () => UndoAcquireAsync(key, held));
            throw;
        }

        if (result.Is(RecipeStatus.Waiting))
            return null;

        // After a lost reply, the cluster cannot tell which call got the grant. Local calls are serialized, so the grant is either this
        // call's or the one already in use. The token comparison below tells them apart.
        if (result is { Outcome: OutcomeKind.Unknown, Reply.Status: RecipeStatus.AlreadyHeld })
            result = new RecipeResult(OutcomeKind.Done, result.Reply with { Status = RecipeStatus.Ok }, result.Version);
        if (result.Outcome == OutcomeKind.Unknown)
            await CleanUpAsync(key, contender, () => UndoAcquireAsync(key, held));

        var isSameGrant = result.IsOk && held?.Token == result.Reply.Token;
        if (isSameGrant && !command.Reentrant)
            result = result with { Reply = result.Reply with { Status = RecipeStatus.AlreadyHeld } };
        if (!result.IsOk || lost.IsCancellationRequested)
            throw new RecipeException($"{key.Kind} {key.Name}", result.IsOk ? Expired : result);

        var holding = isSameGrant ? held! : new Holding(result.Reply.Token, isOutermost: result.Reply.Number <= 1);
        lock (_gate)
        {
            if (holding.Users++ == 0)
                _contenders.Enter(key).Holding = holding;
        }

        var releases = 0;
        return new Grant(recipes, key.Kind, key.Name, command, holding.Token, ReleaseOnceAsync, lost);

        Task<RecipeResult> ReleaseOnceAsync()
        {
            lock (_gate)
            {
                return ++releases == 1 ? LeaveAsync(key, contender, holding, hasEntry: true)
                    : holding is { Users: 0, IsOutermost: true } ? ReleaseAllAsync(key, holding.Token)
                    : Task.FromResult(NotHeld);
            }
        }
    }

    /// <summary>
    /// Releases one local use of a grant. A nested release is never retried, because a repeat could release the outer grant. The last user
    /// releases any levels left over from unknown outcomes.
    /// </summary>
    private Task<RecipeResult> LeaveAsync(ContenderKey key, LocalContender contender, Holding holding, bool hasEntry)
    {
        lock (_gate)
        {
            var isLast = --holding.Users == 0;
            var release = isLast && holding.IsOutermost ? CleanUpAsync(key, contender, () => ReleaseAllAsync(key, holding.Token))
                : hasEntry ? ReleaseAsync(key, holding.Token)
                : Task.FromResult(NotHeld);
            if (isLast)
                _contenders.Leave(key);
            return release;
        }
    }

    /// <summary>
    /// Returns the first attempt's result and retries in the background until one is done or the session ends. Without that, a session
    /// that survives an outage would hold a lock that no caller can release. The contender's next acquisition waits for the retries.
    /// </summary>
    private Task<RecipeResult> CleanUpAsync(ContenderKey key, LocalContender contender, Func<Task<RecipeResult>> attempt)
    {
        var first = new TaskCompletionSource<RecipeResult>(TaskCreationOptions.RunContinuationsAsynchronously);
        var finished = new TaskCompletionSource();
        lock (_gate)
            _contenders.Enter(key).CleanUp = Task.WhenAll(contender.CleanUp, finished.Task);
        _ = RetryAsync().ContinueWith(first.TrySetFromTask, TaskScheduler.Default);
        return first.Task;

        async Task<RecipeResult> RetryAsync()
        {
            try
            {
                while (true)
                {
                    var result = await attempt();
                    if (result.Outcome == OutcomeKind.Done || lost.IsCancellationRequested)
                        return result;
                    first.TrySetResult(result);
                    await Task.Delay(RetryInterval, CancellationToken.None);
                }
            }
            finally
            {
                _contenders.Leave(key);
                finished.SetResult();
            }
        }
    }

    private async Task<RecipeResult> UndoAcquireAsync(ContenderKey key, Holding? held)
    {
        var withdrawn = await ReleaseAsync(key, RecipeWaiter.WithdrawOnly);
        var wasGranted = withdrawn.Is(RecipeStatus.Stale) && withdrawn.Reply.Token != held?.Token;
        return wasGranted ? await ReleaseAllAsync(key, withdrawn.Reply.Token) : withdrawn;
    }

    private async Task<RecipeResult> ReleaseAllAsync(ContenderKey key, long token)
    {
        var result = await ReleaseAsync(key, token);
        while (result is { IsOk: true, Reply.Number: > 0 })
            result = await ReleaseAsync(key, token);
        return result;
    }

    /// <summary>
    /// Releases a grant from the thread pool, because a command may run the replica engine on the calling thread, which may hold this
    /// class's lock.
    /// </summary>
    private Task<RecipeResult> ReleaseAsync(ContenderKey key, long token)
    {
        var release = new RecipeCommand(RecipeOperation.Release) { Session = $"{session}", Name = key.Contender, Token = token };
        return Task.Run(() => recipes.ExecuteAsync(key.Kind, key.Name, release), CancellationToken.None);
    }

    private sealed record ContenderKey(string Kind, string Name, string Contender);

    private sealed class LocalContender
    {
        public SemaphoreSlim Turn { get; } = new(1);

        public Holding? Holding { get; set; }

        public Task CleanUp { get; set; } = Task.CompletedTask;
    }

    /// <summary>
    /// The local users of one fencing token. <c>IsOutermost</c> is false if they re-entered a lock acquired through another API.
    /// </summary>
    private sealed class Holding(long token, bool isOutermost)
    {
        public long Token => token;

        public bool IsOutermost => isOutermost;

        public int Users { get; set; }
    }
}
