using System.Buffers.Binary;
using System.Globalization;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>
/// Stores the results of waits that have an idempotency key. The recipe records only the initial "waiting" reply, because the grant comes
/// from another client's command. By the time of a retry, that state may be gone.
/// </summary>
internal sealed class WaitEnds(NamedEffects effects)
{
    /// <summary>Returns the stored result, or null if there is none or it cannot be read.</summary>
    public async Task<RecipeResult?> FindAsync(RegisterKey recipe, string key) => ResultOf(await effects.RecallAsync(ScopeOf(recipe), key));

    /// <summary>Stores a result unless one exists, and returns the stored one. Returns null if the write fails.</summary>
    public async Task<RecipeResult?> SettleAsync(RegisterKey recipe, string key, RecipeResult end)
    {
        byte[] written = [.. new byte[sizeof(long)], .. end.Reply.Encode()];
        BinaryPrimitives.WriteInt64LittleEndian(written, end.Version);
        return ResultOf(await effects.ChooseAsync(ScopeOf(recipe), key, request: default, () => Task.FromResult(written)));
    }

    /// <summary>
    /// Decides for all copies of a waiting take whether it makes one more attempt, or has ended. The first proposal wins. Otherwise a
    /// late copy could take an item after the caller was told that the queue is empty.
    /// </summary>
    /// <returns>Whether the attempt is made, or else the failure.</returns>
    public async Task<(bool IsMade, RecipeResult? Failure)> DecideAttemptAsync(RegisterKey queue, string key, int attempt, bool isProposed)
    {
        var scope = string.Create(CultureInfo.InvariantCulture, $"attempt {attempt} of a take at {queue.Text}");
        byte[] proposal = [isProposed ? (byte)1 : (byte)0];
        var choice = await effects.ChooseAsync(scope, key, request: default, () => Task.FromResult(proposal));
        if (choice.Standing != ClaimStanding.Answered)
            return (false, new RecipeResult(GeneratedKey.OutcomeWithoutLookup(key), default, Error: choice.Reason));
        return (choice.Answer.Span is [1], null);
    }

    private static string ScopeOf(RegisterKey recipe) => $"end of a wait at {recipe.Text}";

    private static RecipeResult? ResultOf(EffectClaim choice) =>
        choice is { Answer: { IsEmpty: false } stands }
            ? new RecipeResult(OutcomeKind.Done, RecipeReply.Decode(stands[sizeof(long)..]), BinaryPrimitives.ReadInt64LittleEndian(stands.Span))
            {
                IsReplay = choice.IsReplay,
            }
            : null;
}
