using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Faults.Transport;

/// <summary>Reads the peer's listening address from an inbound handshake. The socket's ephemeral port does not identify the peer.</summary>
internal static class HandshakeOrigin
{
    /// <returns>Null if the frame is not a handshake.</returns>
    public static Address? Read(ByteString frame) => ReadWithUid(frame)?.Address;

    /// <returns>Null if the frame is not a handshake.</returns>
    public static (Address Address, ulong Uid)? ReadWithUid(ByteString frame)
    {
        try
        {
            var handshake = Schema.AkkaProtocolFrame.Parser.ParseFrom(frame).Control?.Handshake;
            return handshake?.Origin is { Host.Length: > 0 } origin
                ? (new Address(origin.Protocol, origin.System, origin.Host, (int)origin.Port), handshake.Uid)
                : null;
        }
        catch (InvalidProtocolBufferException)
        {
            // Akka's decoder will reject the frame.
            return null;
        }
    }
}
