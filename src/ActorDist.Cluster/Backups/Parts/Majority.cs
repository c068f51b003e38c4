using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Retries an idempotent consensus operation that did not succeed, for example because a replica stopped.</summary>
internal static class Majority
{
    private const int Attempts = 5;
    private static readonly TimeSpan Backoff = TimeSpan.FromMilliseconds(100);

    /// <param name="ask">Makes one attempt.</param>
    /// <param name="failure">The start of the error message if all attempts fail.</param>
    /// <exception cref="BackupException">No majority answers.</exception>
    public static async Task<Outcome> AskAsync(Func<Task<Outcome>> ask, string failure)
    {
        for (var attempt = 1; ; attempt++)
        {
            var outcome = await ask();
            if (outcome.Kind == OutcomeKind.Done)
                return outcome;
            if (attempt == Attempts)
                throw new BackupException($"{failure}: {outcome.Reason}. Try again when a majority of the replicas answers.");

            // A register with a full queue rejects at once. The random part keeps the rejected callers from returning together.
            await Task.Delay(Backoff * attempt * (1 + Random.Shared.NextDouble()));
        }
    }
}
