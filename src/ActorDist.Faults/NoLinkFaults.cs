using ActorDist.Cluster.Faults;

namespace ActorDist.Faults;

/// <summary>Reports every link as open. Used if fault injection is disabled.</summary>
internal sealed class NoLinkFaults : ILinkFaults
{
    private NoLinkFaults()
    {
    }

    /// <summary>The singleton instance.</summary>
    public static NoLinkFaults Instance { get; } = new();

    /// <inheritdoc/>
    public bool IsConnectable(string peer) => true;

    /// <inheritdoc/>
    public Task WhenConnectableAsync(string peer, CancellationToken cancellation) => Task.CompletedTask;
}
