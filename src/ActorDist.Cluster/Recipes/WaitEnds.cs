using System.Buffers.Binary;
using ActorDist.Cluster.Registers.Receipts;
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
    public Task<RecipeResult?> FindAsync(RegisterKey recipe, string key) => ChooseAsync(recipe, key, []);

    /// <summary>Stores a result unless one exists, and returns the stored one. Returns null if the write fails.</summary>
    public Task<RecipeResult?> SettleAsync(RegisterKey recipe, string key, RecipeResult end)
    {
        byte[] written = [.. new byte[sizeof(long)], .. end.Reply.Encode()];
        BinaryPrimitives.WriteInt64LittleEndian(written, end.Version);
        return ChooseAsync(recipe, key, written);
    }

    private async Task<RecipeResult?> ChooseAsync(RegisterKey recipe, string key, byte[] end) =>
        await effects.ChooseAsync($"end of a wait at {recipe.Text}", key, request: default, () => Task.FromResult(end)) is { Answer: { IsEmpty: false } stands }
            ? new RecipeResult(OutcomeKind.Done, RecipeReply.Decode(stands[sizeof(long)..]), BinaryPrimitives.ReadInt64LittleEndian(stands.Span))
            : null;
}
