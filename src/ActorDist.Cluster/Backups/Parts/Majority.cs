using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Asks the replicas for what may be done twice, and again where it is not known to be done, as when one of them ends just then.</summary>
internal static class Majority
{
    private const int Attempts = 5;

    /// <param name="ask">One attempt.</param>
    /// <param name="failure">What people are told when none is done, before the reason.</param>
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
        }
    }
}
