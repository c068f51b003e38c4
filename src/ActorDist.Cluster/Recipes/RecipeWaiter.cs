using System.Diagnostics;
using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Recipes;

/// <summary>One caller's wait at a recipe, from the answer that it has to wait to the one that it gets.</summary>
/// <param name="recipe">The recipe's register.</param>
/// <param name="command">What was asked.</param>
/// <param name="first">The answer to the command.</param>
/// <param name="key">Its idempotency key; null for none.</param>
/// <param name="session">The caller's session.</param>
/// <param name="watch">Tells of the recipe's changes.</param>
/// <param name="send">Sends a command to the recipe, with a key or without.</param>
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

    /// <summary>The watch shows a state to all who wait for it, one after the other on one thread.</summary>
    [ThreadStatic]
    private static SeenRecipe? _lastSeen;

    private bool IsAcquire => command.Operation == RecipeOperation.Acquire;

    /// <summary>What gives the caller's place up; null where waiting takes none.</summary>
    private RecipeCommand? GiveUp => command.Operation switch
    {
        // A copy in doubt may have replaced this call's ticket.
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

    /// <summary>Waits; whoever stops without having been served, and does not keep its place, is withdrawn before anybody learns of it.</summary>
    /// <param name="patience">For how long.</param>
    /// <param name="keepsPlace">Whether it stays in the queue after that.</param>
    /// <param name="place">Shared with the other calls of this contender on this node.</param>
    /// <param name="ends">How waits with a key ended.</param>
    /// <param name="cancellation">The caller has gone.</param>
    public async Task<RecipeResult> WaitInPlaceAsync(
        TimeSpan patience, bool keepsPlace, WaitingPlace place, WaitEnds ends, CancellationToken cancellation)
    {
        // A taker is served by an attempt of its own, which the queue remembers.
        var endsUnder = first.Is(RecipeStatus.Waiting) ? key : null;
        var giveUp = keepsPlace ? null : GiveUp;
        if (endsUnder is not null && await ends.FindAsync(recipe, endsUnder) is { } before)
            return await session.FaultAsync() ?? await WithdrawAsync(before, giveUp, isOnce: true);

        place.BeginWait();
        var result = first with { Reply = NotServed };
        try
        {
            result = await WaitAsync(first, patience == Timeout.InfiniteTimeSpan ? TimeSpan.MaxValue : patience, cancellation);
        }
        catch
        {
            // A cancellation that comes after the grant is too late: the caller must learn what it holds.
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

    /// <summary>Gives up the place of one who was not served; the answer is that, or that it was at the last moment.</summary>
    /// <param name="end">How its wait ended.</param>
    /// <param name="giveUp">What gives the place up; null where it stays.</param>
    /// <param name="isOnce">Whether it is done under the key: the session may have another place by the time that the key comes again.</param>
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
            // A retry at another node may already be using this grant, so it is never released here.
            { Reply.Status: RecipeStatus.Stale } => await ClaimAsync(),
            _ => gone with { Reply = NotServed },
        };
    }

    private async Task<RecipeResult> WaitAsync(RecipeResult standing, TimeSpan patience, CancellationToken cancellation)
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
            var again = await send(command, StepKey($"{++attempts}"));
            if (!again.Is(RecipeStatus.Empty))
                return again;
            (standing, seen) = (again, Math.Max(seen, again.Version));
        }

        return standing.IsOk ? standing with { Reply = NotServed } : standing;

        bool Matters(Snapshot state) => Seen(state).Look(kind, command, since) is { Reply: not null } or { IsWorthTrying: true };
    }

    /// <summary>The contender was granted. The register decides whether this call gets the grant.</summary>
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

    /// <summary>A taker that came with this key before may have been served by a later attempt, which the queue as it is now does not tell.</summary>
    private async Task<bool> MayHaveBeenServedAsync(RecipeResult standing, CancellationToken cancellation) =>
        key is not null && standing.Is(RecipeStatus.Empty) && await watch.NextAsync(recipe, standing.Version, Read, TimeSpan.Zero, cancellation) is not null;

    /// <summary>A grant to a session that has ended meanwhile is about to be taken back. Who is in no queue though its session lives was withdrawn.</summary>
    private async Task<RecipeResult> EndAsync(RecipeReply reply, long version)
    {
        var isOut = reply.Status == RecipeStatus.Expired;
        return await session.FaultAsync(isDoubted: isOut) ?? new RecipeResult(OutcomeKind.Done, isOut ? NotServed : reply, version);
    }
}
