using ActorDist.Cluster.Storage;
using ActorDist.Core.StateMachines;
using ActorDist.Node.Configuration;

namespace ActorDist.Node.Capabilities;

/// <summary>The settings and resources that all capabilities share.</summary>
internal sealed class NodeFoundation
{
    /// <summary>The node's settings.</summary>
    public required NodeSettings Settings { get; init; }

    /// <summary>The data directory, locked by this process.</summary>
    public required DataDirectory Directory { get; init; }

    /// <summary>The node's database.</summary>
    public required INodeStorage Storage { get; init; }

    /// <summary>The state machines of all capabilities.</summary>
    public required IReadOnlyList<IStateMachine> StateMachines { get; init; }

    /// <summary>Shuts the node down after a fatal error. Only the first call has an effect.</summary>
    public required Action<Exception> OnFatal { get; init; }
}
