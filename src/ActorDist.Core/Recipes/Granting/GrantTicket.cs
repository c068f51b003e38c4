namespace ActorDist.Core.Recipes.Granting;

/// <summary>
/// Ensures that each grant is reported to one call, although several calls can use the same session and contender name. A waiting call
/// draws a ticket, which is a version of the register. The grant belongs to the contender's latest ticket. A grant without a ticket
/// belongs to the first call that claims it. Nodes send these requests as a negative <see cref="RecipeCommand.Token"/>.
/// </summary>
internal static class GrantTicket
{
    /// <summary>The token of an acquire that draws a ticket. A <see cref="RecipeStatus.Waiting"/> reply has it as its token.</summary>
    public const long Draw = long.MinValue;

    /// <summary>The token of a call without a ticket. An acquire with it claims a grant. A release only withdraws a waiter.</summary>
    public const long None = -1;

    /// <summary>The data of the reply to a claim that another call has won.</summary>
    internal static ReadOnlyMemory<byte> Taken { get; } = new byte[] { 1 };

    /// <summary>
    /// Encodes a ticket as a command token, or returns <see cref="None"/> for 0. A release with this token does not cancel a later call's
    /// wait.
    /// </summary>
    public static long Present(long ticket) => Math.Min(-ticket, None);

    /// <summary>
    /// Normalizes a reply for the caller. An old record may answer a claim with a plain <c>AlreadyHeld</c>, which counts as success.
    /// </summary>
    public static RecipeReply Resolve(RecipeCommand command, RecipeReply reply) => reply.Status == RecipeStatus.AlreadyHeld
        ? reply with { Status = IsClaim(command) && reply.Data.IsEmpty ? RecipeStatus.Ok : reply.Status, Data = default }
        : reply;

    internal static bool IsClaim(RecipeCommand command) => command.Token is < 0 and not Draw;

    internal static bool Matches(RecipeCommand command, Contender contender) => command.Token < None && command.Token == -contender.Ticket;
}
