using System.Text;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>Sessions that are asked for under an idempotency key. Each node opens them in registers of its own, so none of those can remember the key.</summary>
public static class NamedSessions
{
    /// <summary>Opens a session, or names the one that was opened under the key. Where two nodes are asked at once, the session of one is never used and expires.</summary>
    /// <param name="recipes">Opens it.</param>
    /// <param name="lease">For how long it lives without renewal.</param>
    /// <param name="owner">Who has it, for people.</param>
    /// <param name="key">The idempotency key.</param>
    /// <param name="effects">Remembers the key.</param>
    public static async Task<(SessionId? Session, RecipeResult Result)> OpenOnceAsync(
        this IRecipes recipes, TimeSpan lease, string owner, string key, NamedEffects effects)
    {
        var result = new RecipeResult(OutcomeKind.Done, new RecipeReply(RecipeStatus.Ok));
        var choice = await effects.ChooseAsync("opening of a session", key, Encoding.UTF8.GetBytes($"{lease.Ticks} {owner}"), async () =>
        {
            (var opened, result) = await recipes.OpenAsync(lease, owner);
            return Encoding.UTF8.GetBytes($"{opened}");
        });
        return choice.Standing switch
        {
            ClaimStanding.Answered => (choice.Answer.IsEmpty ? null : SessionId.Parse(Encoding.UTF8.GetString(choice.Answer.Span)), result),
            ClaimStanding.Reused => (null, new RecipeResult(OutcomeKind.Failed, default, Error: Outcome.NameReused.Reason) { IsKeyReused = true }),
            _ => (null, new RecipeResult(choice.RefusedAs, default, Error: choice.Reason)),
        };
    }
}
