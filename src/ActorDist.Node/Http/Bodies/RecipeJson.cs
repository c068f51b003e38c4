using System.Text.Json.Serialization;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON bodies of the recipe routes. The recipes format their own results, which pbm shares.</summary>
internal static class RecipeJson
{
    /// <summary>The body of POST /v1/recipes/sessions.</summary>
    /// <param name="LeaseMs">The session's lifetime without renewal. Leave it out for the configured default.</param>
    /// <param name="Owner">A human-readable label for the client.</param>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record OpenBody(long? LeaseMs = null, string Owner = "");

    /// <summary>A session that was opened.</summary>
    public sealed record SessionBody(string Session, long LeaseMs);

    /// <summary>The body of POST /v1/recipes/sessions/renew.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record RenewBody(IReadOnlyList<string> Sessions);

    /// <summary>The sessions that had ended; the others are renewed.</summary>
    public sealed record RenewedBody(IReadOnlyList<string> Lost);

    /// <summary>The body of POST /v1/recipes/{kind}/{name}/{operation}. Omit the fields that the operation does not use.</summary>
    /// <param name="Session">The caller's session.</param>
    /// <param name="Name">The name of the contender, member or item.</param>
    /// <param name="Number">Permits, a count or an increment. For a read-write lock, 1 requests write access.</param>
    /// <param name="Limit">A semaphore's total permits, or a work queue item's maximum deliveries.</param>
    /// <param name="Token">The fencing token, epoch or delivery number.</param>
    /// <param name="Reentrant">Lets the current holder acquire again.</param>
    /// <param name="NoWait">Fails instead of queueing.</param>
    /// <param name="WaitMs">How long the call may block.</param>
    /// <param name="Value">The item or value, as text.</param>
    /// <param name="Items">The items to partition.</param>
    /// <param name="KeepPlace">Keeps the caller in the queue after a timeout, so that its next call continues the wait.</param>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    [method: JsonConstructor]
    public sealed record CommandBody(
        string Session = "",
        string Name = "",
        long Number = 0,
        long Limit = 0,
        long Token = 0,
        bool Reentrant = false,
        bool NoWait = false,
        long WaitMs = 0,
        string Value = "",
        IReadOnlyList<string>? Items = null,
        bool KeepPlace = false)
    {
    }
}
