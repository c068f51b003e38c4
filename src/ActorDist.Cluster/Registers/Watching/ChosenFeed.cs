using System.Collections.Concurrent;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Watching;

/// <summary>
/// Publishes the states that this node's proposer gets chosen to local and remote watchers. For an unwatched register, it costs one lookup
/// per operation.
/// </summary>
internal sealed class ChosenFeed
{
    private readonly ConcurrentDictionary<RegisterKey, Watchers> _watched = new();
    private IActorRef _keeper = ActorRefs.Nobody;

    /// <summary>Sets the local actor that receives chosen states.</summary>
    public void DeliverTo(IActorRef keeper) => Volatile.Write(ref _keeper, keeper);

    /// <summary>Marks a register as watched. The given replicas get its changes in their frames.</summary>
    public void Watch(RegisterKey key, ReplicaId[] replicas) => _watched[key] = new Watchers(replicas);

    public void Unwatch(RegisterKey key) => _watched.TryRemove(key, out _);

    /// <summary>Publishes a chosen state. Call it only within an engine turn.</summary>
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

    /// <summary>Notifies only the local watch keeper.</summary>
    public void Deliver(WatchProtocol.Changed changed) => Volatile.Read(ref _keeper).Tell(changed, ActorRefs.NoSender);

    private sealed record Watchers(ReplicaId[] Replicas)
    {
        /// <summary>The last published version. It suppresses duplicates from reads and from operations in the same round.</summary>
        public long? Told { get; set; }
    }
}
