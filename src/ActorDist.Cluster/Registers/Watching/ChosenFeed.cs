using System.Collections.Concurrent;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Watching;

/// <summary>
/// From the engine to the keeper of the watches and to other nodes: what this node's proposer had chosen, of registers that somebody watches. Costs
/// one look-up an operation where nobody does.
/// </summary>
internal sealed class ChosenFeed
{
    private readonly ConcurrentDictionary<RegisterKey, Watchers> _watched = new();
    private IActorRef _keeper = ActorRefs.Nobody;

    /// <summary>Says who gets what is chosen.</summary>
    public void DeliverTo(IActorRef keeper) => Volatile.Write(ref _keeper, keeper);

    /// <summary>Somebody watches the register; these replicas are told in their frames.</summary>
    public void Watch(RegisterKey key, ReplicaId[] replicas) => _watched[key] = new Watchers(replicas);

    /// <summary>Nobody watches it any more.</summary>
    public void Unwatch(RegisterKey key) => _watched.TryRemove(key, out _);

    /// <summary>A state is known to be chosen. Within a turn.</summary>
    /// <param name="key">The register.</param>
    /// <param name="state">The state.</param>
    /// <param name="send">Adds to the next frame for a replica.</param>
    public void Publish(RegisterKey key, RegisterState state, Action<ReplicaId, Schema.Changed> send)
    {
        if (!_watched.TryGetValue(key, out var watchers) || watchers.Told >= state.Version)
            return;
        watchers.Told = state.Version;
        var changed = new WatchProtocol.Changed(key, new Snapshot(state.Version, state.Exists, state.Content));
        Deliver(changed);
        foreach (var replica in watchers.Replicas)
            send(replica, WatchWire.Encode(changed));
    }

    /// <summary>Tells the keeper alone.</summary>
    public void Deliver(WatchProtocol.Changed changed) => Volatile.Read(ref _keeper).Tell(changed, ActorRefs.NoSender);

    private sealed record Watchers(ReplicaId[] Replicas)
    {
        /// <summary>The last version that they were told: all operations of a round end with the same, and so do reads.</summary>
        public long? Told { get; set; }
    }
}
