using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Watching;

/// <summary>The messages of <see cref="WatchKeeper"/>.</summary>
internal static class WatchProtocol
{
    /// <summary>Subscribes a peer to some registers. It must be renewed within <see cref="WatchKeeper.SubscriptionLife"/>.</summary>
    /// <param name="Keys">The registers.</param>
    /// <param name="Replica">The subscriber, which gets changes in its replica frames.</param>
    public sealed record Subscribe(IReadOnlyList<RegisterKey> Keys, ReplicaId Replica) : IRegistersMessage;

    /// <summary>A state of a register was chosen.</summary>
    public sealed record Changed(RegisterKey Key, Snapshot State) : INoSerializationVerificationNeeded;

    /// <summary>Registers a local waiter for a newer state that matches its predicate.</summary>
    public sealed record Wait(RegisterKey Key, long After, ReadOnlyMemory<byte> Read, Func<Snapshot, bool> Matters, TaskCompletionSource<Snapshot> Waiter)
        : INoSerializationVerificationNeeded;

    /// <summary>Removes a waiter.</summary>
    public sealed record Forget(RegisterKey Key, TaskCompletionSource<Snapshot> Waiter) : INoSerializationVerificationNeeded;
}
