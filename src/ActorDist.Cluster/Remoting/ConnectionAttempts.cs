using Akka.Actor;
using Akka.Remote.Transport;

namespace ActorDist.Cluster.Remoting;

/// <summary>Makes overlapping attempts to connect to one peer fail together. Thread-safe.</summary>
/// <remarks>
/// After a quarantine, Akka.Remote can have two writers that connect to the same address. If only the first fails, Akka unregisters the
/// second. A connection from the restarted peer that waits for the second writer then stays open, and is never read.
/// </remarks>
internal sealed class ConnectionAttempts
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Address, Task> _latest = [];

    /// <summary>Connects after the pending attempt for this peer has succeeded, or throws that attempt's exception.</summary>
    public Task<AssociationHandle> ConnectAsync(Address peer, Func<Address, Task<AssociationHandle>> connect)
    {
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
            return await connect(peer);
        }
    }
}
