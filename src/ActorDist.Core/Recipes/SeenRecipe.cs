using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.StateMachines;

namespace ActorDist.Core.Recipes;

/// <summary>A recipe's state, decoded once and shared by all of its waiters. Thread-safe.</summary>
/// <param name="snapshot">The register.</param>
internal sealed class SeenRecipe(Snapshot snapshot)
{
    private object? _state;
    private HashSet<(string Session, string Name)>? _waiters;

    /// <summary>The register.</summary>
    public Snapshot Snapshot => snapshot;

    private static RecipeWait GoesOn => new(Reply: null);

    /// <summary>Evaluates a waiting command against this state. See <see cref="RecipeWait.Look"/>.</summary>
    public RecipeWait Look(string kind, RecipeCommand command, long since) => (kind, command.Operation) switch
    {
        (QueueMachine.KindName or WorkQueueMachine.KindName, _) => new RecipeWait(null, State<QueueState>().Items.Any(item => item.IsReady)),
        (DoubleBarrierMachine.KindName, RecipeOperation.Join) => Inside(State<RosterState>(), command),
        (DoubleBarrierMachine.KindName, _) => Outside(State<RosterState>(), since),
        (BarrierMachine.KindName, _) => snapshot.Exists ? GoesOn : new RecipeWait(new RecipeReply(RecipeStatus.Ok)),
        _ => Granted(State<GrantState>(), command),
    };

    private TState State<TState>()
        where TState : class, IRecipeState<TState>, new()
    {
        if (_state is not TState state)
            _state = state = RecipeMachine<TState>.StateOf(snapshot.Exists ? snapshot.Content : default);
        return state;
    }

    private RecipeWait Granted(GrantState state, RecipeCommand command)
    {
        if (state.Holders.FirstOrDefault(holder => holder.Is(command.Session, command.Name)) is { } holder)
        {
            return GrantTicket.IsClaim(command) && !GrantTicket.Matches(command, holder)
                ? new RecipeWait(null, IsWorthTrying: true)
                : new RecipeWait(new RecipeReply(RecipeStatus.Ok) { Token = holder.Token, Number = holder.Depth });
        }

        _waiters ??= [.. state.Waiters.Select(waiter => (waiter.Session, waiter.Name))];
        return _waiters.Contains((command.Session, command.Name)) ? GoesOn : new RecipeWait(new RecipeReply(RecipeStatus.Expired));
    }

    private static RecipeWait Inside(RosterState state, RecipeCommand command)
    {
        var place = state.Find(command.Name);
        if (place < 0 || !state.IsOf(place, command.Session))
            return new RecipeWait(new RecipeReply(RecipeStatus.Expired));
        return state.IsOpen
            ? new RecipeWait(new RecipeReply(RecipeStatus.Ok) { Token = state.Attendees[place].Token, Number = state.Attendees.Count })
            : GoesOn;
    }

    /// <summary>Whether all members have left. Those that joined after the caller left belong to the barrier's next round.</summary>
    private static RecipeWait Outside(RosterState state, long since) =>
        state.Attendees.All(attendee => attendee.Token > since) ? new RecipeWait(new RecipeReply(RecipeStatus.Ok)) : GoesOn;
}
