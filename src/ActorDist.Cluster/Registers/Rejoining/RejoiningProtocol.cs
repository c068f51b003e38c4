using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>What nodes of a cluster tell each other while they are not in one membership.</summary>
internal static class RejoiningProtocol
{
    /// <summary>Where a node is.</summary>
    /// <param name="Whereabouts">What it says.</param>
    /// <param name="WantsAnswer">Whether it asks the same.</param>
    public sealed record Here(Whereabouts Whereabouts, bool WantsAnswer) : IRegistersMessage
    {
        /// <summary>The members that a node must reach before it joins through the sender. See <see cref="JoinGate"/>.</summary>
        public IReadOnlyList<Address> MustReach { get; init; } = [];
    }
}
