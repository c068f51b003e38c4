using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Partitioning;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>
/// Frees locks and jobs that no session sweeper would find. Their session may be missing from the backup, or may have expired before the
/// restore reached the recipe.
/// </summary>
internal static class RestoredLeases
{
    /// <summary>The sessions that hold, or wait for, something in a register.</summary>
    /// <exception cref="FormatException">The content is damaged.</exception>
    public static IEnumerable<string> SessionsIn(IStateMachine machine, ReadOnlyMemory<byte> content) => (machine switch
    {
        RecipeMachine<GrantState> when RecipeMachine<GrantState>.StateOf(content) is var grants =>
            grants.Holders.Concat(grants.Waiters).Select(contender => contender.Session),
        RecipeMachine<RosterState> => RecipeMachine<RosterState>.StateOf(content).Attendees.Select(attendee => attendee.Session),
        RecipeMachine<PartitionState> => RecipeMachine<PartitionState>.StateOf(content).Members.Select(member => member.Session),
        RecipeMachine<QueueState> => RecipeMachine<QueueState>.StateOf(content).Items.Select(item => item.Session),
        _ => [],
    }).Where(session => session.Length > 0).Distinct(StringComparer.Ordinal);

    /// <summary>Returns the leased jobs of a work queue to the queue: their workers have moved on since the backup.</summary>
    public static RegisterState WithoutLeases(IStateMachine machine, RegisterState state) => SessionsIn(machine, state.Content).Aggregate(
        state, (left, session) => left.With(machine.Apply(new Snapshot(left.Version, left.Exists, left.Content), Evict(session)).Content));

    /// <summary>Evicts a session from a recipe unless the session's own end will.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public static async Task EvictIfOrphanedAsync(IConsensus consensus, RegisterStates states, RegisterKey recipe, string session)
    {
        var id = SessionId.Parse(session);
        var group = await states.ReadAsync(new RegisterKey(SessionMachine.KindName, id.Group));

        // A session of this cluster (Renewed > 0) may be attaching the recipe right now. A full list of keys is incomplete.
        if (RecipeMachine<SessionGroupState>.StateOf(group.Content).Find(id.Number) is { HasEnded: false } live
            && (live.Renewed > 0 || live.Keys.Count >= RecipeLimits.MaxAttachments
                || live.Keys.Contains(recipe.Text, StringComparer.Ordinal)))
        {
            return;
        }

        await Majority.AskAsync(
            async () => (await consensus.ExecuteAsync(recipe, Evict(session), default)).Outcome, $"Session {id} cannot be evicted from {recipe}");
    }

    private static byte[] Evict(string session) => new RecipeCommand(RecipeOperation.Evict) { Session = session }.Encode();
}
