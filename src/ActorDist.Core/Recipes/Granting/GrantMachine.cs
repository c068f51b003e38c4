using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Recipes.Granting;

/// <summary>
/// The base of locks, semaphores and elections. Grants are strictly first in, first out, even if a later request needs fewer permits.
/// <para>A holder that is paused beyond its session's lease loses its grant without noticing, and may then act concurrently with the next
/// holder. No lock service can prevent that. The resource must reject outdated fencing tokens (<see cref="Fencing.Fence"/>). Tokens rise
/// with each grant.</para>
/// </summary>
/// <param name="kind">The key prefix.</param>
/// <param name="operations">Operations beside acquire, release and evict.</param>
internal abstract class GrantMachine(string kind, params RecipeOperation[] operations) : RecipeMachine<GrantState>(
    kind, [RecipeOperation.Acquire, RecipeOperation.Release, RecipeOperation.Evict, .. operations])
{
    /// <summary>Only while the recipe is free, because a waiter's ticket must stay close to the version of its grant.</summary>
    public override bool MayStartTokens(in Snapshot current, ReadOnlyMemory<byte> body) => !current.Exists;

    /// <summary>The recipe's total number of permits, according to a command.</summary>
    protected abstract int LimitOf(RecipeCommand command);

    /// <summary>The permits that a command asks for.</summary>
    protected abstract int PermitsOf(RecipeCommand command);

    /// <inheritdoc/>
    protected override void Check(RecipeCommand command)
    {
        if (command.Operation == RecipeOperation.Evict)
        {
            _ = SessionId.Parse(command.Session);
            return;
        }

        CheckContender(command);
        if (command.Operation == RecipeOperation.Acquire)
        {
            CheckRange("the limit", LimitOf(command), 1, RecipeLimits.MaxContenders);
            CheckRange("the permits asked for", PermitsOf(command), 1, LimitOf(command));
        }
    }

    /// <inheritdoc/>
    protected override (RecipeReply Reply, bool IsChanged) Change(GrantState state, RecipeCommand command, long version) =>
        command.Operation switch
        {
            RecipeOperation.Acquire => Acquire(state, command, version),
            RecipeOperation.Release => Release(state, command, version),
            RecipeOperation.Proclaim => Proclaim(state, command),
            _ => Evict(state, command, version),
        };

    /// <summary>
    /// Predicts two commands per new grant: its release and the previous holder's next acquire. Queued waiters send none.
    /// </summary>
    private protected override int? SequelsOf(GrantState state, long version) =>
        state.WaiterList.Count == 0 ? null : 2 * state.HolderList.Count(holder => holder.Token == version);

    /// <summary>Space for the grant of each waiter, and one byte for the claim of each unclaimed grant.</summary>
    private protected override int ReserveAfter(RecipeOperation operation, GrantState state) =>
        operation is RecipeOperation.Acquire or RecipeOperation.Proclaim
            ? (state.WaiterList.Count * ContenderEncoding.MaxGrowth) + state.HolderList.Count(holder => holder.Ticket == 0)
            : 0;

    private (RecipeReply Reply, bool IsChanged) Acquire(GrantState state, RecipeCommand command, long version)
    {
        var (limit, permits) = (LimitOf(command), PermitsOf(command));
        if (!state.IsEmpty && state.Limit != limit)
            return Unchanged(RecipeStatus.Mismatch, number: state.Limit);
        var held = state.HolderList.FindIndex(holder => holder.Is(command.Session, command.Name));
        if (held >= 0)
            return Reenter(state, held, command, permits);
        var ticket = command.Token == GrantTicket.Draw ? version : 0;
        var place = state.WaiterList.FindIndex(waiter => waiter.Is(command.Session, command.Name));
        if (place >= 0)
        {
            // This contender is already queued, perhaps after a lost reply. Keep its place if it asks for the same number of permits.
            return state.WaiterList[place].Permits == permits
                ? WaitInPlace(state, place, command, ticket)
                : Unchanged(RecipeStatus.Mismatch, number: state.WaiterList[place].Permits);
        }

        state.Limit = limit;
        var isFree = state.WaiterList.Count == 0 && state.Available >= permits;
        if (!isFree && command.NoWait)
            return Unchanged(RecipeStatus.Busy, number: state.WaiterList.Count);
        if (state.HolderList.Count + state.WaiterList.Count >= RecipeLimits.MaxContenders)
            return Unchanged(RecipeStatus.Full, number: RecipeLimits.MaxContenders);
        state.WaiterList.Add(new Contender(command.Session, command.Name, permits, Token: 0, Depth: 1, command.Data)
        {
            Ticket = isFree ? version : ticket,
        });
        Grant(state, version);
        return isFree
            ? Changed(RecipeStatus.Ok, version, number: 1)
            : Changed(RecipeStatus.Waiting, ticket, state.WaiterList.Count);
    }

    /// <summary>
    /// Transfers a waiter's queue position to its latest call, because the node that served an earlier call may have died.
    /// </summary>
    private static (RecipeReply Reply, bool IsChanged) WaitInPlace(GrantState state, int place, RecipeCommand command, long ticket)
    {
        var waiter = state.WaiterList[place];
        if (command.Token >= 0 || command.NoWait || waiter.Ticket == ticket)
            return Unchanged(RecipeStatus.Waiting, number: place + 1);
        state.WaiterList[place] = waiter with { Ticket = ticket };
        return Changed(RecipeStatus.Waiting, ticket, place + 1);
    }

    private static (RecipeReply Reply, bool IsChanged) Claim(GrantState state, int held, RecipeCommand command)
    {
        var holder = state.HolderList[held];
        var grant = new RecipeReply(RecipeStatus.Ok) { Token = holder.Token, Number = holder.Depth };
        if (GrantTicket.Matches(command, holder))
            return (grant, false);
        if (holder.Ticket != 0)
            return (grant with { Status = RecipeStatus.AlreadyHeld, Data = GrantTicket.Taken }, false);
        state.HolderList[held] = holder with { Ticket = holder.Token };
        return (grant, true);
    }

    private static (RecipeReply Reply, bool IsChanged) Reenter(GrantState state, int held, RecipeCommand command, int permits)
    {
        var holder = state.HolderList[held];
        if (holder.Permits != permits)
            return Unchanged(RecipeStatus.Mismatch, number: holder.Permits);
        if (!command.Reentrant && GrantTicket.IsClaim(command))
            return Claim(state, held, command);
        if (!command.Reentrant)
            return Unchanged(RecipeStatus.AlreadyHeld, holder.Token, holder.Depth);
        if (holder.Depth == int.MaxValue)
            return Unchanged(RecipeStatus.Full, number: int.MaxValue);
        state.HolderList[held] = holder = holder with { Depth = holder.Depth + 1 };
        return Changed(RecipeStatus.Ok, holder.Token, holder.Depth);
    }

    private static (RecipeReply Reply, bool IsChanged) Release(GrantState state, RecipeCommand command, long version)
    {
        var held = state.HolderList.FindIndex(holder => holder.Is(command.Session, command.Name));
        if (held < 0)
        {
            // A release with the token of an earlier grant, or the ticket of an earlier call, must not withdraw a later wait.
            var withdrawn = state.WaiterList.RemoveAll(waiter => waiter.Is(command.Session, command.Name)
                && (command.Token is 0 or GrantTicket.None || GrantTicket.Matches(command, waiter)));
            return withdrawn > 0 ? Granted(state, version, RecipeStatus.Ok) : Unchanged(RecipeStatus.NotHeld);
        }

        var holder = state.HolderList[held];
        if (command.Token != 0 && command.Token != holder.Token)
            return Unchanged(RecipeStatus.Stale, holder.Token);
        if (holder.Depth > 1)
        {
            state.HolderList[held] = holder with { Depth = holder.Depth - 1 };
            return Changed(RecipeStatus.Ok, holder.Token, holder.Depth - 1);
        }

        state.HolderList.RemoveAt(held);
        return Granted(state, version, RecipeStatus.Ok);
    }

    private static (RecipeReply Reply, bool IsChanged) Proclaim(GrantState state, RecipeCommand command)
    {
        var held = state.HolderList.FindIndex(holder => holder.Is(command.Session, command.Name));
        if (held < 0)
            return Unchanged(RecipeStatus.NotHeld);
        if (command.Token != 0 && command.Token != state.HolderList[held].Token)
            return Unchanged(RecipeStatus.Stale, state.HolderList[held].Token);
        state.HolderList[held] = state.HolderList[held] with { Data = command.Data };
        return Changed(RecipeStatus.Ok, state.HolderList[held].Token);
    }

    private static (RecipeReply Reply, bool IsChanged) Evict(GrantState state, RecipeCommand command, long version)
    {
        var evicted = state.HolderList.RemoveAll(IsOfSession) + state.WaiterList.RemoveAll(IsOfSession);
        return evicted > 0 ? Granted(state, version, RecipeStatus.Ok) : Unchanged(RecipeStatus.NotHeld);

        bool IsOfSession(Contender contender) => string.Equals(contender.Session, command.Session, StringComparison.Ordinal);
    }

    private static (RecipeReply Reply, bool IsChanged) Granted(GrantState state, long version, RecipeStatus status)
    {
        Grant(state, version);
        return Changed(status);
    }

    private static void Grant(GrantState state, long version)
    {
        for (var available = state.Available; state.WaiterList.Count > 0 && state.WaiterList[0].Permits <= available;)
        {
            var next = state.WaiterList[0];
            var keepsTicket = version - next.Ticket is >= 0 and <= ContenderEncoding.MaxTicketAge;
            available -= next.Permits;
            state.HolderList.Add(next with { Token = version, Ticket = keepsTicket ? next.Ticket : 0 });
            state.WaiterList.RemoveAt(0);
        }
    }
}
