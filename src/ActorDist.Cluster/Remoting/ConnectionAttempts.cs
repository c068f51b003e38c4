using Akka.Actor;
using Akka.Event;
using Akka.Remote.Transport;

namespace ActorDist.Cluster.Remoting;

/// <summary>Fails the attempts to connect whose success Akka.Remote would mishandle. Thread-safe.</summary>
/// <remarks>
/// Akka holds back a peer's inbound connections until its own writer knows that peer's UID. This can go wrong in two ways.
/// <para>After a quarantine, two writers can connect to the same address. If only the first fails, Akka unregisters the second, and
/// never reads the connections that wait for it.</para>
/// <para>If the peer restarts meanwhile, Akka takes the waiting connection of the dead process for the newer one, and quarantines the
/// running process.</para>
/// </remarks>
/// <param name="isIdentified">
/// Whether the writer knows the UID. Its attempt must then not fail needlessly: Akka would forget the sequence numbers of system messages,
/// and the peer would quarantine this node.
/// </param>
internal sealed class ConnectionAttempts(Func<Address, bool> isIdentified)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Address, Task> _latest = [];
    private long _opened, _newestClosed;

    /// <summary>Connects after the pending attempt for this peer has succeeded, or throws that attempt's exception.</summary>
    public Task<AssociationHandle> ConnectAsync(Address peer, Func<Address, Task<AssociationHandle>> connect)
    {
        lock (_lock)
        {
            foreach (var finished in _latest.Keys.Where(address => _latest[address].IsCompleted))
                _latest.Remove(finished);
            var attempt = AfterAsync(_latest.GetValueOrDefault(peer, Task.CompletedTask), _opened);
            _latest[peer] = attempt;
            return attempt;
        }

        async Task<AssociationHandle> AfterAsync(Task pending, long openedBefore)
        {
            await pending;
            var connection = await connect(peer);
            // A transport does not know which peer an inbound connection is from. A needless failure costs one retry.
            if (Volatile.Read(ref _newestClosed) <= openedBefore || isIdentified(peer))
                return connection;
            connection.Disassociate("a peer may have restarted", NoLogger.Instance);
            throw new InvalidAssociationException($"The connection to {peer} will be retried, because a peer may have restarted meanwhile");
        }
    }

    /// <summary>Observes an inbound connection. If it opens and closes during an attempt, that attempt fails.</summary>
    public IHandleEventListener Watch(IHandleEventListener reader) => new InboundWatch(this, reader);

    private sealed class InboundWatch(ConnectionAttempts attempts, IHandleEventListener reader) : IHandleEventListener
    {
        private long _number;

        public void Notify(IHandleEvent ev)
        {
            // A connection counts from its first message. Otherwise port probes and abandoned attempts would fail other attempts.
            if (ev is InboundPayload && _number == 0)
            {
                _number = Interlocked.Increment(ref attempts._opened);
            }
            else if (ev is Disassociated)
            {
                lock (attempts._lock)
                    attempts._newestClosed = Math.Max(attempts._newestClosed, _number);
            }

            reader.Notify(ev);
        }
    }
}
