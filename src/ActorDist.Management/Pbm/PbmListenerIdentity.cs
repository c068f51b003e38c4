namespace ActorDist.Management.Pbm;

/// <summary>The node information in the pbm handshake.</summary>
/// <param name="Node">This node's name, for example <c>n1</c>.</param>
/// <param name="Version">The product version.</param>
/// <param name="Nodes">Lists the nodes and their pbm endpoints. Called on each handshake, from any thread.</param>
internal sealed record PbmListenerIdentity(string Node, string Version, Func<IReadOnlyList<CommandNode>> Nodes)
{
    /// <summary>A note for failed commands that explains an outage, or null if there is none. Called from any thread.</summary>
    internal Func<string?> Outage { get; init; } = () => null;

    /// <summary>The ID of the node's cluster, or null if it has none. Called from any thread.</summary>
    internal Func<string?> ClusterId { get; init; } = () => null;

    /// <summary>The epoch for short-lived idempotency keys, or null if the node does not know it. Called from any thread.</summary>
    internal Func<long?> KeyEpoch { get; init; } = () => null;
}
