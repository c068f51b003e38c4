namespace ActorDist.Core.Recipes.Granting;

/// <summary>A holder or waiter of a lock, semaphore or election.</summary>
/// <param name="Session">Its session. The contender is removed when the session ends.</param>
/// <param name="Name">Its name within the session. May be empty if the session has only one contender.</param>
/// <param name="Permits">The number of permits held or requested.</param>
/// <param name="Token">The grant's fencing token, or 0 while waiting.</param>
/// <param name="Depth">The re-entry count of a holder.</param>
/// <param name="Data">Application data supplied by the contender.</param>
internal sealed record Contender(string Session, string Name, int Permits, long Token, int Depth, ReadOnlyMemory<byte> Data)
{
    /// <summary>
    /// The ticket of the call that gets the grant, or 0 if the grant must be claimed. It equals <see cref="Token"/> if a reply has
    /// reported the grant. See <see cref="GrantTicket"/>.
    /// </summary>
    internal long Ticket { get; init; }

    /// <summary>Whether the contender has this session and name.</summary>
    public bool Is(string session, string name) =>
        string.Equals(Session, session, StringComparison.Ordinal) && string.Equals(Name, name, StringComparison.Ordinal);
}
