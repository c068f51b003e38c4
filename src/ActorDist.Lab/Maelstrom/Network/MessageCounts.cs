using ActorDist.Lab.Maelstrom.Protocol;

namespace ActorDist.Lab.Maelstrom.Network;

/// <summary>How many messages were sent: with clients at one end, and among nodes and services.</summary>
/// <param name="Clients">With a client at one end.</param>
/// <param name="Servers">Among nodes and services.</param>
internal sealed record MessageCounts(long Clients, long Servers)
{
    /// <summary>Returns the counts with one message added.</summary>
    public MessageCounts With(Message message) => message.IsOfClient ? this with { Clients = Clients + 1 } : this with { Servers = Servers + 1 };
}
