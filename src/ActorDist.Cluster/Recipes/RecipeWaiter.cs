using System.Diagnostics;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Recipes;

/// <summary>Manages one caller's wait, from the reply that tells it to wait until the final result.</summary>
/// <param name="recipe">The recipe's register.</param>
/// <param name="command">The original command.</param>
/// <param name="first">The reply to that command.</param>
/// <param name="key">Its idempotency key, or null.</param>
/// <param name="session">The caller's session.</param>
/// <param name="watch">Reports changes of the register.</param>
/// <param name="send">Sends a command to the recipe, with an optional idempotency key.</param>
internal sealed class RecipeWaiter(
    RegisterKey recipe,
    RecipeCommand command,
    RecipeResult first,
    string? key,
    WaitingSession session,
    IRegisterWatch watch,
    Func<RecipeCommand, string?, Task<RecipeResult>> send)
{
    /// <summary>No grant has this token. A release with it withdraws a waiter, and tells a holder its token without releasing.</summary>
    public const long WithdrawOnly = GrantTicket.None;

    private static readonly byte[] Read = new RecipeCommand(RecipeOperation.Get).Encode();
    private static readonly RecipeReply NotServed = new(RecipeStatus.Waiting);

    /// <summary>Caches the last decoded state. The watch passes each state to all its waiters on one thread.</summary>
    [ThreadStatic]
    private static SeenRecipe? _lastSeen;

    private bool IsAcquire => command.Operation == RecipeOperation.Acquire;

    /// <summary>The command that removes the caller from the queue, or null if this kind of wait is not queued.</summary>
    private RecipeCommand? GiveUp => command.Operation switch
    {
        // Withdraw without naming the ticket if an earlier attempt has an unknown outcome, because that attempt may have replaced it.
        RecipeOperation.Acquire when !command.NoWait => new RecipeCommand(RecipeOperation.Release)
        {
            Session = command.Session,
            Name = command.Name,
            Token = first.HasCopyInDoubt ? WithdrawOnly : command.Token,
        },
        RecipeOperation.Join when recipe.Kind.SequenceEqual(DoubleBarrierMachine.KindName) =>
            new RecipeCommand(RecipeOperation.Leave) { Session = command.Session, Name = command.Name, NoWait = true },
        _ => null,
    };

    /// <summary>
    /// Waits for the result. An unsuccessful caller is removed from the queue before this returns, unless it keeps its place.
    /// </summary>
    /// <param name="patience">The maximum wait.</param>
    /// <param name="keepsPlace">Whether the caller stays queued afterwards.</param>
    /// <param name="place">Shared with this contender's other calls on this node.</param>
    /// <param name="ends">Stores the results of waits with idempotency keys.</param>
    /// <param name="cancellation">Cancelled if the caller disconnects.</param>
    public async Task<RecipeResult> WaitInPlaceAsync(
        TimeSpan patience, bool keepsPlace, WaitingPlace place, WaitEnds ends, CancellationToken cancellation)
    {
        // Store the result only for a queued wait. A take succeeds by retrying, and the queue records each attempt.
        var endsUnder = first.Is(RecipeStatus.Waiting) ? key : null;
        var giveUp = keepsPlace ? null : GiveUp;
        if (endsUnder is not null && await ends.FindAsync(recipe, endsUnder) is { } before)
            return await session.FaultAsync() ?? await WithdrawAsync(before, giveUp, isOnce: true);

        place.BeginWait();
        var result = first with { Reply = NotServed };
        try
        {
            result = await WaitAsync(first, patience == Timeout.InfiniteTimeSpan ? TimeSpan.MaxValue : patience, ends, cancellation);
        }
        catch
        {
            // If the grant arrived before the cancellation or error, return it, so that the caller knows that it holds it.
            if (await FinishAsync() is { IsOk: true } served)
                return served;
            throw;
        }

        return await FinishAsync();

        async Task<RecipeResult> FinishAsync()
        {
            giveUp = place.EndWait() || IsAcquire ? giveUp : null;
            var isOver = result.IsOk || result.Is(RecipeStatus.AlreadyHeld) || (giveUp is not null && result.Is(RecipeStatus.Waiting));
            var ended = isOver && endsUnder is not null ? await ends.SettleAsync(recipe, endsUnder, result) : null;
            return await WithdrawAsync(ended ?? result, giveUp, isOnce: ended is not null);
        }
    }

    /// <summary>Removes an unsuccessful waiter from the queue. Returns its grant instead if that arrived at the last moment.</summary>
    /// <param name="end">The result of the wait.</param>
    /// <param name="giveUp">The withdrawal command, or null to stay queued.</param>
    /// <param name="isOnce">Whether to use an idempotency key, so that a retry cannot withdraw a newer request of the same session.</param>
    private async Task<RecipeResult> WithdrawAsync(RecipeResult end, RecipeCommand? giveUp, bool isOnce)
    {
        if (giveUp is null || !end.Is(RecipeStatus.Waiting))
            return end;
        var once = isOnce ? StepKey("out") : null;
        var gone = await send(giveUp, once);
        for (var attempt = 1; gone.Outcome != OutcomeKind.Done && attempt < RecipeClient.Attempts; attempt++)
            gone = await send(giveUp, once);
        return gone switch
        {
            { Outcome: not OutcomeKind.Done } => new RecipeResult(
                OutcomeKind.Unknown, default, gone.Version, $"the wait ended, but the session may still be queued: {gone.Error}"),
            { IsOk: true, Reply.Token: not 0 } when giveUp.Operation == RecipeOperation.Leave => gone,
            // The grant arrived before the withdrawal. Claim it instead of releasing it, because a retry at another node may already be
            // using it.
            { Reply.Status: RecipeStatus.Stale } => await ClaimAsync(),
            _ => gone with { Reply = NotServed },
        };
    }

    private async Task<RecipeResult> WaitAsync(RecipeResult standing, TimeSpan patience, WaitEnds ends, CancellationToken cancellation)
    {
        var kind = recipe.Kind.ToString();
        var (since, seen, began, attempts) = (standing.Version, standing.Version, Stopwatch.GetTimestamp(), 0);
        while (patience - Stopwatch.GetElapsedTime(began) is var left && left > TimeSpan.Zero)
        {
            if (!await MayHaveBeenServedAsync(standing, cancellation))
            {
                if (await watch.NextAsync(recipe, seen, Read, Matters, session.Shorten(left), cancellation) is not { } now)
                {
                    if (await session.FaultAsync() is { } fault)
                        return fault;
                    continue;
                }

                seen = now.Version;
                if (Seen(now).Look(kind, command, since).Reply is { } reply)
                    return await EndAsync(reply, now.Version);
                if (!Matters(now))
                    continue;
            }

            if (IsAcquire)
                return await ClaimAsync();
            if (await AttemptAsync(++attempts, isWanted: true, ends) is not { } again)
                return standing;
            if (!again.Is(RecipeStatus.Empty))
                return again;
            (standing, seen) = (again, Math.Max(seen, again.Version));
        }

        var hasWaited = patience > TimeSpan.Zero;

        // Another copy may have gone further, and its attempts count for this one too.
        while (hasWaited && standing.Is(RecipeStatus.Empty) && await AttemptAsync(++attempts, isWanted: false, ends) is { } made)
        {
            if (made.IsOk)
                return made;
            standing = made;
        }

        return standing.IsOk ? standing with { Reply = NotServed } : standing;

        bool Matters(Snapshot state) => Seen(state).Look(kind, command, since) is { Reply: not null } or { IsWorthTrying: true };
    }

    /// <summary>Makes a take's next attempt, or returns null if the wait has ended before it.</summary>
    private async Task<RecipeResult?> AttemptAsync(int number, bool isWanted, WaitEnds ends)
    {
        var isMade = isWanted;
        if (key is not null)
        {
            var decision = await ends.DecideAttemptAsync(recipe, key, number, isWanted);
            if (decision.Failure is { } failure)
                return failure;
            isMade = decision.IsMade;
        }

        return isMade ? await send(command, StepKey($"{number}")) : null;
    }

    /// <summary>Claims the contender's grant for this call. If several calls share the contender, the register picks one.</summary>
    private async Task<RecipeResult> ClaimAsync()
    {
        var claim = await send(command with { NoWait = true, Reentrant = false }, StepKey("claim"));
        if (claim.Outcome != OutcomeKind.Done || claim.Is(RecipeStatus.Full))
        {
            var cause = claim.Error ?? RecipeWords.Of(claim.Reply);
            return new RecipeResult(OutcomeKind.Unknown, claim.Reply, claim.Version, $"the grant could not be confirmed: {cause}");
        }

        return claim.Reply.Status switch
        {
            RecipeStatus.Ok or RecipeStatus.Expired => await EndAsync(claim.Reply, claim.Version),
            RecipeStatus.AlreadyHeld => first.HasCopyInDoubt ? RecipeClient.AfterCopyInDoubt(claim) : claim,
            _ => claim with { Reply = NotServed },
        };
    }

    private string? StepKey(string step) => first.StepKeyPrefix is { } prefix ? prefix + step : null;

    private static SeenRecipe Seen(Snapshot state) => _lastSeen?.Snapshot == state ? _lastSeen : _lastSeen = new SeenRecipe(state);

    /// <summary>
    /// Whether an earlier call with this key may have taken an item in a later attempt. The queue's current content does not show that.
    /// </summary>
    private async Task<bool> MayHaveBeenServedAsync(RecipeResult standing, CancellationToken cancellation) =>
        key is not null && standing.Is(RecipeStatus.Empty) && await watch.NextAsync(recipe, standing.Version, Read, TimeSpan.Zero, cancellation) is not null;

    /// <summary>
    /// Checks the session before returning, because a grant to an ended session is about to be revoked. If the session is live but no
    /// longer queued, the request was withdrawn.
    /// </summary>
    private async Task<RecipeResult> EndAsync(RecipeReply reply, long version)
    {
        var isOut = reply.Status == RecipeStatus.Expired;
        return await session.FaultAsync(isDoubted: isOut) ?? new RecipeResult(OutcomeKind.Done, isOut ? NotServed : reply, version);
    }
}
