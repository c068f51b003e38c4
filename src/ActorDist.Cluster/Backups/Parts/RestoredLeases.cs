using ActorDist.Cluster.Recipes.Sessions;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>
/// Frees restored locks and jobs without waiting for a scan. Their session may be missing from the backup, or may have expired before the
/// restore reached the recipe.
/// </summary>
internal static class RestoredLeases
{
    /// <summary>Returns the leased jobs of a work queue to the queue: their workers have moved on since the backup.</summary>
    public static RegisterState WithoutLeases(IStateMachine machine, RegisterState state) => SessionEnd.SessionsIn(machine, state.Content).Aggregate(
        state, (left, session) => left.With(machine.Apply(new Snapshot(left.Version, left.Exists, left.Content), Evict(session)).Content));

    /// <summary>Evicts a session from a recipe, unless the session is live and will be evicted when it ends.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public static async Task EvictIfOrphanedAsync(IConsensus consensus, RegisterStates states, RegisterKey recipe, string session)
    {
        var id = SessionId.Parse(session);
        var group = await states.ReadAsync(new RegisterKey(SessionMachine.KindName, id.Group));

        // Keep a live session that lists the recipe, or may hold it without listing it. That happens if the session belongs to this cluster
        // (Renewed > 0) and is attaching the recipe right now, or if its key list is full.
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
