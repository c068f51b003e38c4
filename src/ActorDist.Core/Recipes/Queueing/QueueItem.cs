using System.Text;

namespace ActorDist.Core.Recipes.Queueing;

/// <summary>An item of a queue.</summary>
/// <param name="Id">Version of the register when it was put: the order of the queue.</param>
/// <param name="Data">What was put.</param>
/// <param name="Limit">Deliveries after which it is a dead letter; 0 in a queue that delivers at most once.</param>
/// <param name="Deliveries">How often it was delivered.</param>
/// <param name="Session">The session that it is delivered to; empty while it waits.</param>
/// <param name="Token">The delivery's fencing token; 0 while it waits.</param>
/// <param name="IsDead">Whether it is a dead letter.</param>
internal sealed record QueueItem(
    long Id, ReadOnlyMemory<byte> Data, int Limit = 0, int Deliveries = 0, string Session = "", long Token = 0, bool IsDead = false)
{
    /// <summary>Whether it can be taken.</summary>
    public bool IsReady => !IsDead && Session.Length == 0 && Token == 0;

    /// <summary>
    /// Whether it was delivered from a queue that had no space for the session and token. <see cref="Token"/> then holds a one-byte hash
    /// of the session, and the real token is the queue's version.
    /// </summary>
    public bool HasCompactLease => Session.Length == 0 && Token != 0;

    /// <summary>Whether it is delivered to a session. A compact lease also matches one in 127 other sessions.</summary>
    public bool IsLeasedTo(string session) =>
        HasCompactLease ? Token == HashOf(session) : string.Equals(Session, session, StringComparison.Ordinal);

    internal static long HashOf(string session) => 1 + (long)(StableHash.Of(Encoding.UTF8.GetBytes(session)) % 127);

    /// <summary>The item after a failed delivery: ready again at its old position, or a dead letter.</summary>
    internal QueueItem Returned() => this with { Session = "", Token = 0, IsDead = Deliveries >= Limit };
}
