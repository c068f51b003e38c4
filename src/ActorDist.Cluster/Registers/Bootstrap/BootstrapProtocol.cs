using ActorDist.Core.Consensus.Bootstrap;

namespace ActorDist.Cluster.Registers.Bootstrap;

/// <summary>The messages of the bootstrap protocol.</summary>
internal static class BootstrapProtocol
{
    /// <summary>Requests a node's identity, cluster ID and replica set.</summary>
    public sealed record Ask : IRegistersMessage
    {
        private Ask()
        {
        }

        public static Ask Instance { get; } = new();
    }

    /// <summary>
    /// The sender's bootstrap state, in reply to <see cref="Ask"/> or <see cref="Join"/>. The state is durable before it is sent.
    /// </summary>
    public sealed record Told(Standing Standing) : IRegistersMessage;

    /// <summary>Permanently binds the receiver's data directory to this cluster, unless it belongs to another one.</summary>
    public sealed record Join(string Cluster) : IRegistersMessage;
}
