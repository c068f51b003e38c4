using ActorDist.Cluster.Commands;

namespace ActorDist.Management.Commands;

/// <summary>
/// Receives the responses for one connection. Actors call it, so it must not block. An implementation should disconnect a slow client
/// instead.
/// </summary>
internal interface ICommandSink
{
    /// <summary>Hands over one response.</summary>
    /// <param name="id">The client's own number of the command.</param>
    /// <param name="response">The response, in the order in which its handler gave it.</param>
    void Deliver(long id, CommandResponse response);

    /// <summary>The session has ended; nothing more will be delivered.</summary>
    void Closed();
}
