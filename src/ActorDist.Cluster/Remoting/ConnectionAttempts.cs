using Akka.Actor;
using Akka.Remote.Transport;

namespace ActorDist.Cluster.Remoting;

/// <summary>Fails the attempts to connect whose success Akka.Remote would mishandle. Thread-safe.</summary>
/// <remarks>
/// Akka holds back a peer's inbound connections until its own writer knows that peer's UID. After a quarantine, two writers can connect to
/// the same address. If only the first fails, Akka unregisters the second, and never reads the connections that wait for it.
/// </remarks>
internal sealed class ConnectionAttempts(PeerHandshakes handshakes)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Address, Task> _latest = [];

    /// <summary>Connects after the pending attempt for this peer has succeeded, or throws that attempt's exception.</summary>
    public Task<AssociationHandle> ConnectAsync(Address peer, Func<Address, Task<AssociationHandle>> connect)
    {
        var replaced = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var admits = handshakes.BeginOutbound(peer, onReplaced: () => replaced.TrySetResult());
        lock (_lock)
        {
            foreach (var finished in _latest.Keys.Where(address => _latest[address].IsCompleted))
                _latest.Remove(finished);
            var attempt = AfterAsync(_latest.GetValueOrDefault(peer, Task.CompletedTask));
            _latest[peer] = attempt;
            return attempt;
        }

        async Task<AssociationHandle> AfterAsync(Task pending)
        {
            await pending;
            return HandshakeGate.Guard(await connect(peer), admits, replaced.Task);
        }
    }

    /// <summary>Call this as soon as a socket is accepted. The result wraps that connection for Akka.</summary>
    public Func<AssociationHandle, AssociationHandle> BeginAccept()
    {
        var admits = handshakes.BeginInbound();
        return connection => HandshakeGate.Guard(connection, admits);
    }
}
