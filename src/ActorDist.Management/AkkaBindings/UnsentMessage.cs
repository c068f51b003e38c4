using System.Reflection;
using Akka.Actor;

namespace ActorDist.Management.AkkaBindings;

/// <summary>Finds the destination of a message that Akka.Remote discards. Its dead letter does not name the recipient.</summary>
internal static class UnsentMessage
{
    private static readonly Type? Send = Type.GetType("Akka.Remote.EndpointManager+Send, Akka.Remote");
    private static readonly PropertyInfo? Recipient = Send?.GetProperty("Recipient");

    public static string PeerOf(Address address) => $"{address.Host}:{address.Port}";

    /// <summary>The host and port. Null if they are unknown, or if the message is only a reply to an <c>Ask</c>.</summary>
    /// <param name="dropper">Remoting's actor that discards the message on this thread.</param>
    /// <param name="path">Its path.</param>
    public static string? PeerOf(ICell dropper, string path)
    {
        var current = (dropper as ActorCell)?.CurrentMessage;
        if (current?.GetType() == Send && Recipient?.GetValue(current) is IActorRef recipient)
            return recipient.Path.Elements is ["temp", ..] ? null : PeerOf(recipient.Path.Address);

        // A writer that fails to connect discards its buffer. Its name has the address.
        return path.StartsWith(LostMessage.EndpointsPath, StringComparison.Ordinal) ? LostMessage.PeerOf(path) : null;
    }
}
