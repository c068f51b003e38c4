using System.Buffers.Binary;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;

namespace ActorDist.Cluster.Recipes;

/// <summary>
/// How waits under an idempotency key ended. The recipe remembers only that the caller had to wait: its turn came with another's command, and the state that
/// showed it is gone when the key comes again.
/// </summary>
internal sealed class WaitEnds(NamedEffects effects)
{
    /// <summary>How the wait ended; null where it has not, or nobody can say.</summary>
    public Task<RecipeResult?> FindAsync(RegisterKey recipe, string key) => ChooseAsync(recipe, key, []);

    /// <summary>Ends the wait so, unless it has ended otherwise; null where that could not be written down.</summary>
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
