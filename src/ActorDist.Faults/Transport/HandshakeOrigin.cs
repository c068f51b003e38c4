using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Faults.Transport;

/// <summary>Reads the peer's listening address from an inbound handshake. The socket's ephemeral port does not identify the peer.</summary>
internal static class HandshakeOrigin
{
    /// <returns>Null if the frame is not a handshake.</returns>
    public static Address? Read(ByteString frame)
    {
        try
        {
            return Schema.AkkaProtocolFrame.Parser.ParseFrom(frame).Control?.Handshake?.Origin is { Host.Length: > 0 } origin
                ? new Address(origin.Protocol, origin.System, origin.Host, (int)origin.Port)
                : null;
        }
        catch (InvalidProtocolBufferException)
        {
            // Akka's decoder will reject the frame.
            return null;
        }
    }
}
