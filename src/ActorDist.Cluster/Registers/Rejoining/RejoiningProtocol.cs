using ActorDist.Core.Consensus.Returning;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>The messages between nodes that belong to one cluster but are not yet in the same Akka membership.</summary>
internal static class RejoiningProtocol
{
    /// <summary>Announces a node's membership status, and optionally requests the receiver's.</summary>
    public sealed record Here(Whereabouts Whereabouts, bool WantsAnswer) : IRegistersMessage
    {
        /// <summary>The members that a node must reach before it joins through the sender. See <see cref="JoinGate"/>.</summary>
        public IReadOnlyList<Address> MustReach { get; init; } = [];

        /// <summary>The UID of the sender's actor system.</summary>
        public long Uid { get; init; }
    }
}
