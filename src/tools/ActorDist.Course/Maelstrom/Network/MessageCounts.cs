using ActorDist.Course.Maelstrom.Protocol;

namespace ActorDist.Course.Maelstrom.Network;

/// <summary>The number of messages sent.</summary>
/// <param name="Clients">Messages to or from a client.</param>
/// <param name="Servers">Messages between nodes and services.</param>
internal sealed record MessageCounts(long Clients, long Servers)
{
    /// <summary>Returns the counts with one message added.</summary>
    public MessageCounts With(Message message) => message.IsOfClient ? this with { Clients = Clients + 1 } : this with { Servers = Servers + 1 };
}
