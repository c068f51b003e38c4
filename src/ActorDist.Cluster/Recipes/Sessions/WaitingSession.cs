using System.Diagnostics;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>Keeps a waiting caller's session renewed. The session is null if the wait needs none.</summary>
internal sealed class WaitingSession(IRecipes recipes, KnownSessions known, SessionId? session, TimeSpan lease)
{
    private const int RenewalsPerLease = 3;

    /// <summary>The time until the next renewal is due.</summary>
    private TimeSpan Left => session is not { } id ? TimeSpan.MaxValue
        : known.RenewedAt(id) is { } at ? lease / RenewalsPerLease - Stopwatch.GetElapsedTime(at)
        : TimeSpan.Zero;

    /// <summary>Caps a wait so that it ends when the next renewal is due.</summary>
    public TimeSpan Shorten(TimeSpan wait) => TimeSpan.FromTicks(Math.Clamp(Left.Ticks, 0, wait.Ticks));

    /// <summary>Renews the session if that is due.</summary>
    /// <param name="isDoubted">Forces a renewal, because the session appears to have ended.</param>
    /// <returns>An error if the session has ended or could not be renewed, otherwise null.</returns>
    public async Task<RecipeResult?> FaultAsync(bool isDoubted = false)
    {
        if (session is not { } id || (Left > TimeSpan.Zero && !isDoubted))
            return null;
        var (lost, result) = await recipes.RenewAsync([id]);
        if (lost.Count > 0)
            return new RecipeResult(OutcomeKind.Done, new RecipeReply(RecipeStatus.Expired));
        return result.IsOk ? null : result with { Outcome = OutcomeKind.Unknown, Error = $"the session could not be renewed: {result.Error}" };
    }
}
