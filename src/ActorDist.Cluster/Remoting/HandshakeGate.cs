using ActorDist.Faults.Transport;
using Akka.Actor;
using Akka.Event;
using Akka.Remote.Transport;

namespace ActorDist.Cluster.Remoting;

/// <summary>
/// Closes a connection if its first frame is a handshake that is not admitted, or once its process has a successor. Akka then sees only a
/// lost connection.
/// </summary>
internal sealed class HandshakeGate(AssociationHandle connection, Func<Address, ulong, bool> admits, IHandleEventListener reader)
    : IHandleEventListener
{
    private bool _hasReadFirstFrame;
    private volatile bool _isClosed;

    /// <param name="connection">The transport's connection.</param>
    /// <param name="admits">Decides from the address and the UID in the handshake.</param>
    /// <param name="replaced">Completes when another process has called from the peer's address.</param>
    public static AssociationHandle Guard(AssociationHandle connection, Func<Address, ulong, bool> admits, Task? replaced = null) =>
        new ObservedConnection(connection, reader =>
        {
            var gate = new HandshakeGate(connection, admits, reader);
            if (replaced is not null)
                _ = gate.CloseAfterAsync(replaced);
            return gate;
        });

    public void Notify(IHandleEvent ev)
    {
        if (_isClosed)
            return;

        if (!_hasReadFirstFrame && ev is InboundPayload frame)
        {
            _hasReadFirstFrame = true;
            if (HandshakeOrigin.ReadWithUid(frame.Payload) is var (address, uid) && !admits(address, uid))
            {
                Close();
                return;
            }
        }

        if (ev is Disassociated)
            _isClosed = true;
        reader.Notify(ev);
    }

    /// <summary>
    /// Akka would keep writing to the dead process until TCP's next retransmission draws a reset. After a partition, that can take as long
    /// as the partition has lasted.
    /// </summary>
    private async Task CloseAfterAsync(Task replaced)
    {
        await replaced;
        if (!_isClosed)
            Close();
    }

    private void Close()
    {
        _isClosed = true;
        connection.Disassociate("the peer has restarted", NoLogger.Instance);
        reader.Notify(new Disassociated(DisassociateInfo.Unknown));
    }
}
