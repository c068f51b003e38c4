using System.Text;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>
/// Opens sessions with idempotency keys. The key needs a separate record, because each node opens sessions in its own registers.
/// </summary>
internal static class NamedSessions
{
    /// <summary>
    /// Opens a session, or returns the one already opened with this key. If two nodes race, the losing session expires unused.
    /// </summary>
    /// <param name="recipes">The recipe client.</param>
    /// <param name="lease">The lifetime without renewal.</param>
    /// <param name="owner">A description for operators.</param>
    /// <param name="key">The idempotency key.</param>
    /// <param name="effects">Stores the idempotency record.</param>
    public static async Task<(SessionId? Session, RecipeResult Result)> OpenOnceAsync(
        this IRecipes recipes, TimeSpan lease, string owner, string key, NamedEffects effects)
    {
        var result = new RecipeResult(OutcomeKind.Done, new RecipeReply(RecipeStatus.Ok));
        var choice = await effects.ChooseAsync("opening of a session", key, Encoding.UTF8.GetBytes($"{lease.Ticks} {owner}"), async () =>
        {
            (var opened, result) = await recipes.OpenAsync(lease, owner);
            return Encoding.UTF8.GetBytes($"{opened}");
        });
        result = result with { IsReplay = choice.IsReplay };
        return choice.Standing switch
        {
            ClaimStanding.Answered => (choice.Answer.IsEmpty ? null : SessionId.Parse(Encoding.UTF8.GetString(choice.Answer.Span)), result),
            ClaimStanding.Reused => (null, new RecipeResult(OutcomeKind.Failed, default, Error: Outcome.NameReused.Reason) { IsKeyReused = true }),
            _ => (null, new RecipeResult(choice.RefusedAs, default, Error: choice.Reason)),
        };
    }
}
