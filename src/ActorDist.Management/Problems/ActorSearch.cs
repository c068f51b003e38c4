using Akka.Actor;

namespace ActorDist.Management.Problems;

internal static class ActorSearch
{
    /// <summary>False only if Akka answers that there is no such actor.</summary>
    public static async Task<bool> MayExistAsync(ActorSelection actor)
    {
        try
        {
            var identity = await actor.Ask<ActorIdentity>(new Identify(actor.PathString), TimeSpan.FromSeconds(2));
            return identity.Subject is not null;
        }
        catch (AskTimeoutException)
        {
            // Akka answers at once for a missing actor. The query waits only in the mailbox of one that exists.
            return true;
        }
    }
}
