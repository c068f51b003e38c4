using ActorDist.Faults.Transport;
using Akka.Actor;
using Akka.Event;
using Akka.Remote.Transport;

namespace ActorDist.Cluster.Remoting;

/// <summary>Closes a connection if its first frame is a handshake that is not admitted. Akka then sees only a lost connection.</summary>
internal sealed class HandshakeGate(AssociationHandle connection, Func<Address, ulong, bool> admits, IHandleEventListener reader)
    : IHandleEventListener
{
    private bool _hasReadFirstFrame;
    private bool _isRejected;

    /// <param name="connection">The transport's connection.</param>
    /// <param name="admits">Decides from the address and the UID in the handshake.</param>
    public static AssociationHandle Guard(AssociationHandle connection, Func<Address, ulong, bool> admits) =>
        new ObservedConnection(connection, reader => new HandshakeGate(connection, admits, reader));

    public void Notify(IHandleEvent ev)
    {
        if (_isRejected)
            return;

        if (!_hasReadFirstFrame && ev is InboundPayload frame)
        {
            _hasReadFirstFrame = true;
            _isRejected = HandshakeOrigin.ReadWithUid(frame.Payload) is var (address, uid) && !admits(address, uid);
        }

        if (_isRejected)
        {
            connection.Disassociate("the peer has restarted", NoLogger.Instance);
            reader.Notify(new Disassociated(DisassociateInfo.Unknown));
            return;
        }

        reader.Notify(ev);
    }
}
